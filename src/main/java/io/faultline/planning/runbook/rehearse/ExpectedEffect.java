package io.faultline.planning.runbook.rehearse;

import io.faultline.fabric.state.FabricState;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Something that the automated run achieved, and that a rehearsal must achieve with any command.
///
/// @param subject the name of a host, VM or cluster, or the text of a command
/// @param aspect  effects with the same subject and aspect must occur in order
/// @param result  completes the sentence "The subject is", such as `drained`
record ExpectedEffect(String subject, String aspect, String result, Predicate<StateTransition> reached) {

    private static final int SUBJECTS_SHOWN = 8;

    static ExpectedEffect ofState(String subject, String aspect, String result, Predicate<FabricState> condition) {
        return new ExpectedEffect(subject, aspect, result, transition -> condition.test(transition.after()));
    }

    List<String> key() {
        return List.of(subject, aspect);
    }

    boolean holdsIn(FabricState state) {
        return reached.test(StateTransition.unchanged(state));
    }

    /// Returns one sentence for each result that is missing, such as `Not drained: HV01, HV02.`
    static String describeMissing(Stream<ExpectedEffect> missing) {
        Map<String, Set<String>> subjects = new LinkedHashMap<>();
        missing.forEach(effect -> subjects.computeIfAbsent(effect.result(), _ -> new LinkedHashSet<>())
                .add(effect.subject()));
        return subjects.entrySet().stream()
                .map(entry -> "Not " + entry.getKey() + ": " + summarize(entry.getValue()) + ".")
                .collect(Collectors.joining(" "));
    }

    static String summarize(Collection<String> subjects) {
        return subjects.stream().limit(SUBJECTS_SHOWN).collect(Collectors.joining(", "))
                + (subjects.size() > SUBJECTS_SHOWN ? " and " + (subjects.size() - SUBJECTS_SHOWN) + " more" : "");
    }
}
