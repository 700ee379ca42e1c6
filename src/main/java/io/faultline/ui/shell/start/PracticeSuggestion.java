package io.faultline.ui.shell.start;

import io.faultline.course.incidents.IncidentProgress;
import io.faultline.course.incidents.Incidents;
import io.faultline.ui.shell.Ago;
import io.faultline.ui.shell.Wish;
import io.faultline.workbench.library.LearningPath;
import io.faultline.workbench.library.LearningPath.Item;
import io.faultline.workbench.model.AttemptRow;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// A lab to practice next, with the reason.
///
/// @param path starts or continues an attempt
record PracticeSuggestion(String label, String reason, String path) {
    /// Suggests up to three labs: the latest one not passed, a new one, and the oldest guided pass.
    ///
    /// Labs that are in progress, assigned or withheld are left out.
    static List<PracticeSuggestion> find(LearningPath path, CatalogVisitor visitor) {
        Function<Item, LabProgress> progress = item -> visitor.progress().apply(item.lab());
        List<Item> available = path.items().stream()
                .filter(item -> visitor.mayPractice(item.lab())
                        && !visitor.assigned().contains(item.lab().id()))
                .filter(item -> progress.apply(item).open().isEmpty())
                .toList();
        List<Item> submitted = available.stream()
                .filter(item -> progress.apply(item).best().isPresent())
                .sorted(Comparator.comparing(
                        item -> progress.apply(item).handedIn().orElseThrow().since()))
                .toList();
        Optional<PracticeSuggestion> retry = submitted.reversed().stream()
                .filter(item -> !progress.apply(item).passed())
                .findFirst()
                .map(item -> retry(item, progress.apply(item)));
        Optional<PracticeSuggestion> start = available.stream()
                .filter(item -> progress.apply(item).best().isEmpty())
                .filter(item -> path.prerequisites(item).stream().map(progress).allMatch(LabProgress::passed))
                .findFirst()
                .map(item -> start(item, path));
        Optional<PracticeSuggestion> repeat = submitted.stream()
                .filter(item ->
                        progress.apply(item).passed() && !progress.apply(item).unaided())
                .flatMap(item -> repeat(item).stream())
                .findFirst();
        return Stream.of(retry, start, repeat).flatMap(Optional::stream).toList();
    }

    static PracticeSuggestion resume(AttemptRow open, Instant now) {
        return new PracticeSuggestion(
                "Continue: " + open.title(),
                "Last active " + Ago.words(open.lastSeen(), now) + ".",
                "/bench/" + open.id());
    }

    /// Suggests the open incident or the next one, unless incidents are unavailable.
    static Optional<PracticeSuggestion> incident(IncidentProgress progress) {
        if (progress.total() == 0 || progress.closed().isPresent()) {
            return Optional.empty();
        }
        String reason = progress.history().isEmpty()
                ? "A ticket and a console, without instructions."
                : IncidentMeter.describe(progress.solved(), progress.total()) + ".";
        return Optional.of(progress.open().stream()
                .findFirst()
                .map(open -> new PracticeSuggestion("Continue: " + open.title(), reason, "/bench/" + open.attempt()))
                .orElseGet(() -> new PracticeSuggestion(
                        "Troubleshoot an incident", reason, "/?lab=" + Incidents.DEFAULT_SERIES.id())));
    }

    private static PracticeSuggestion retry(Item item, LabProgress progress) {
        return new PracticeSuggestion(
                "Try again: " + item.title(),
                "Not passed yet. Your best score is " + progress.best().orElseThrow() + "%.",
                Wish.of(item.lab(), progress.mode(item.lab())).path());
    }

    private static PracticeSuggestion start(Item item, LearningPath path) {
        return new PracticeSuggestion(
                "Start: " + item.title(),
                path.prerequisites(item).isEmpty() ? "It has no prerequisites." : "You have passed its prerequisites.",
                Wish.of(item.lab(), item.lab().modes().getFirst()).path());
    }

    private static Optional<PracticeSuggestion> repeat(Item item) {
        return LabProgress.UNAIDED_MODES.stream()
                .filter(item.lab().modes()::contains)
                .findFirst()
                .map(mode -> new PracticeSuggestion(
                        "Repeat unaided: " + item.title(),
                        "You passed with guidance. Try " + mode.shown() + " mode without hints.",
                        Wish.of(item.lab(), mode).path()));
    }
}
