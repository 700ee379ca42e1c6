package io.faultline.ui.lab.console;

import io.faultline.console.Completion;
import io.faultline.console.ConsoleOptions;
import io.faultline.console.Shell;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.CommandLine;
import io.faultline.ui.fabric.text.DisplayNames;
import io.faultline.ui.fabric.view.ConsoleView;
import io.faultline.ui.fabric.view.EntryView;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.pane.SimulatorOnly;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.view.Aid;
import java.time.LocalTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The console: lines typed, and what came of each. A line shows up again when it is in the journal, with its
/// outcome.
public final class ConsoleFeed implements Pane {
    private static final int KEPT = 400;
    private static final int KEPT_ASSIGNMENTS = 30;
    private static final int LONGEST_ASSIGNMENT = 500;
    /// The server keeps a copy of what the page shows. New entries are shown whatever their size.
    private static final long KEPT_CHARACTERS = 500_000;

    private static final int ROOM = 64; // numbers that one line may use

    private static final String WRITE = """
            const field = this.renderRoot?.querySelector('[aria-label="Command line"]');
            if (!field || field.disabled) return;
            field.value = $0;
            field.dispatchEvent(new Event('input'));
            field.focus();
            field.setSelectionRange($0.length, $0.length);""";

    private static final String CLEAR = """
            this.renderRoot?.querySelector('[aria-label="Command line"]')
                ?.dispatchEvent(new KeyboardEvent('keydown', { key: 'l', ctrlKey: true, bubbles: true }));""";
    private static final Set<String> CLEARS = Set.of("cls", "clear", "clear-host");

    private static final String SAVE = """
            const link = document.createElement('a');
            link.href = URL.createObjectURL(new Blob([$1], { type: 'text/csv' }));
            link.download = $0;
            link.click();
            setTimeout(() => URL.revokeObjectURL(link.href), 10000);""";

    private final CommandLine console = new CommandLine();
    private final LocalTime startsAt;
    private final transient ConsoleOptions options;
    private final boolean locked;
    private final boolean withNotes;
    private final TreeSet<Long> numbers = new TreeSet<>();
    /// The characters of each entry that is shown, by its number.
    private final TreeMap<Long, Long> sizes = new TreeMap<>();

    private final Prompts prompts = new Prompts();
    /// The latest short lines that set a variable. Completion reads them to find its properties.
    private final SequencedSet<String> assignments = new LinkedHashSet<>();

    private boolean asking;
    private String shownPrompt = "";
    private @Nullable String shownWaits;
    private @Nullable FabricState state;

    public ConsoleFeed(Bench bench, Attempt attempt) {
        this.startsAt = attempt.startsAt();
        this.locked = attempt.isReadOnly();
        this.withNotes = bench.allows(Aid.EXPLANATIONS) && bench.allows(Aid.BEYOND_WINDOWS);
        this.options = attempt.consoleOptions();
        console.onLine(text -> give(bench, attempt, text));
        console.onComplete(this::complete);
        console.onStop(attempt::interrupt);
    }

    /// Behind an open bracket, text or pipe the next line goes on, as in PowerShell; an empty one ends it in any case.
    private void give(Bench bench, Attempt attempt, String text) {
        if (locked) {
            return;
        }
        if (asking || text.isBlank()) {
            attempt.reply(text.strip());
        } else if (!text.endsWith("\n") && Shell.isOpen(text)) {
            console.goOn(text);
        } else {
            remember(text.strip());
            bench.enter(text.strip());
        }
    }

    private void remember(String line) {
        if (line.length() <= LONGEST_ASSIGNMENT && Shell.remembers(line)) {
            assignments.addLast(line);
            if (assignments.size() > KEPT_ASSIGNMENTS) {
                assignments.removeFirst();
            }
        }
    }

    public CommandLine component() {
        return console;
    }

    /// Puts a line where one types, as if it had been typed and not yet sent.
    public void write(String line) {
        console.getElement().executeJs(WRITE, line);
    }

    @Override
    public void showConsole(Glance later) {
        show(later);
    }

    @Override
    public void show(Glance glance) {
        BenchView view = glance.view();
        boolean first = state == null || view.full();
        state = view.state();
        if (first) {
            numbers.clear();
            sizes.clear();
            prompts.begin();
        }
        SortedMap<Long, EntryView> fresh = new TreeMap<>();
        view.newConsole().stream()
                .filter(entry -> numbers.subSet(entry.number() * ROOM, (entry.number() + 1) * ROOM)
                        .isEmpty()) // the same view may be shown again
                .forEach(entry -> {
                    add(entry, DisplayNames.of(view.state()), fresh);
                    if (!fresh.tailMap(entry.number() * ROOM).isEmpty()) {
                        sizes.put(entry.number(), entry.characters());
                    }
                    if (!first) {
                        entry.outcome().stream()
                                .flatMap(outcome -> outcome.all().stream())
                                .forEach(this::download);
                    }
                });
        prompts.now(view.state());
        numbers.addAll(fresh.keySet());
        long oldest = oldestKept(fresh.isEmpty() ? Long.MAX_VALUE : fresh.firstKey() / ROOM) * ROOM;
        List<Long> gone = numbers.stream()
                .limit(Math.max(numbers.headSet(oldest).size(), numbers.size() - KEPT))
                .toList();
        numbers.removeAll(gone);
        fresh.keySet().removeAll(gone);
        String prompt = Prompts.of(view.state());
        String waits = waits(view);
        if (first) {
            List<String> history = view.newConsole().stream()
                    .map(ConsoleEntry::typed)
                    .filter(typed -> !typed.isEmpty())
                    .toList();
            console.show(new ConsoleView(prompt, locked, waits, history, fresh));
        } else if (!fresh.isEmpty() || !prompt.equals(shownPrompt) || !Objects.equals(waits, shownWaits)) {
            console.append(prompt, waits, fresh, gone);
            if (view.newConsole().stream()
                    .anyMatch(entry -> CLEARS.contains(entry.typed().strip().toLowerCase(Locale.ROOT)))) {
                console.getElement().executeJs(CLEAR);
            }
        }
        shownPrompt = prompt;
        shownWaits = waits;
        asking = find(view, Notice.Kind.CONFIRMING).isPresent();
        console.getElement().setProperty("asking", asking);
        console.getElement()
                .setProperty(
                        "queued",
                        find(view, Notice.Kind.QUEUED).map(Notice::text).orElse(""));
        showProgress(view);
    }

    @Override
    public void pass(Glance glance) {
        showProgress(glance.view());
    }

    private void showProgress(BenchView view) {
        String progress = find(view, Notice.Kind.WAITING)
                .map(notice -> notice.text() + " (" + elapsed(notice, view) + " elapsed)")
                .orElse("");
        console.getElement().setProperty("progress", progress);
    }

    private static String elapsed(Notice notice, BenchView view) {
        long seconds = Math.max(0, view.now().microsSince(notice.at())) / 1_000_000;
        return String.format(Locale.ROOT, "%d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
    }

    private static Optional<Notice> find(BenchView view, Notice.Kind kind) {
        return view.notices().stream().filter(notice -> notice.kind() == kind).findFirst();
    }

    /// Forgets the oldest entries until the rest is small enough, and returns the number of the first one left.
    private long oldestKept(long firstNew) {
        long total = sizes.values().stream().mapToLong(Long::longValue).sum();
        while (sizes.size() > KEPT || (sizes.size() > 1 && total > KEPT_CHARACTERS && sizes.firstKey() < firstNew)) {
            total -= sizes.pollFirstEntry().getValue();
        }
        return sizes.isEmpty() ? 0 : sizes.firstKey();
    }

    private void download(Outcome outcome) {
        if (!locked && outcome instanceof Outcome.Saved(String name, String text)) {
            console.getElement().executeJs(SAVE, name, text);
        }
    }

    /// Returns why the prompt is taken; null if it is free.
    private static @Nullable String waits(BenchView view) {
        if (find(view, Notice.Kind.RUNNING).isPresent()) {
            return "Running. Press Ctrl+C to stop.";
        }
        if (find(view, Notice.Kind.CONFIRMING).isPresent()) {
            return "Type your answer, and press Enter.";
        }
        if (find(view, Notice.Kind.WAITING).isEmpty()) {
            return null;
        }
        return view.pace().running() ? "Waiting for the previous command" : "Waiting: select Play to start the clock";
    }

    private void add(ConsoleEntry entry, DisplayNames names, SortedMap<Long, EntryView> fresh) {
        long number = entry.number() * ROOM;
        String prompt = prompts.before(entry);
        if (!entry.typed().isEmpty()) { // else a script goes on
            String time = Moments.timeOfDay(entry.at(), startsAt);
            EntryView echo = EntryView.line(entry.typed(), time, SimulatorOnly.isUsedIn(entry.typed()));
            fresh.put(number, echo.at(prompt));
        }
        for (EntryView answer : Answers.to(entry, names, ROOM - 1, withNotes)) {
            fresh.put(++number, answer);
        }
    }

    private List<CommandLine.Choice> complete(String text, int caret) {
        FabricState now = state;
        String earlier = String.join("\n", assignments) + "\n;";
        return now == null || text.isBlank()
                ? List.of()
                : Shell.complete(now, earlier + text, earlier.length() + Math.max(0, caret), options).stream()
                        .map(completion -> new CommandLine.Choice(
                                completed(earlier + text, completion).substring(earlier.length()),
                                SimulatorOnly.isUsedIn(completion.text())))
                        .toList();
    }

    private static String completed(String text, Completion completion) {
        return text.substring(0, completion.from()) + completion.text() + text.substring(completion.to());
    }
}
