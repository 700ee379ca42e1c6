package io.faultline.advisor.library;

import io.faultline.advisor.Advice;
import io.faultline.advisor.drools.DesignChoice;
import io.faultline.advisor.drools.FactModel;
import io.faultline.advisor.history.RuleHistory;
import io.faultline.source.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// How a rule folder differs from the shipped library. Immutable.
final class RuleOverrides {

    static final RuleOverrides NONE = new RuleOverrides(Map.of(), Map.of(), Optional.empty(), false);

    private final Map<String, RuleFile> custom = new TreeMap<>();
    private final Map<String, RuleFile> inherited = new TreeMap<>();
    private final Map<String, RuleFile> expected = new TreeMap<>();
    private final Set<String> disabledSuccessors = new TreeSet<>();
    private final List<Advice.Replacement> replacements = new ArrayList<>();
    private final List<RuleFile> outdated = new ArrayList<>();

    /// Compares the rules of a folder with the shipped ones, both by ID.
    ///
    /// @param declared the fact model in the folder's `library.yaml`
    /// @param complete whether the folder has an `index.txt`
    RuleOverrides(
            Map<String, RuleFile> shipped, Map<String, RuleFile> own, Optional<FactModel> declared, boolean complete) {
        own.forEach((id, rule) -> {
            RuleFile original = shipped.get(id);
            boolean current =
                    original != null && RuleHistory.checksum(original.rule()).equals(RuleHistory.checksum(rule.rule()));
            boolean released = RuleHistory.wasReleased(rule.id(), rule.rule());
            if (released && !current) {
                outdated.add(rule);
            }
            if (!current && !(complete && released)) {
                custom.put(id, rule);
            }
        });
        boolean reviewsChoices = own.values().stream().anyMatch(RuleOverrides::reviewsChoices);
        shipped.forEach((id, original) -> {
            RuleFile rule = custom.get(id);
            if (rule != null && mayReplace(rule, original, declared.orElse(FactModel.V2))) {
                replace(original, rule);
            } else if (rule != null) {
                inherited.put(id, original);
            } else if (complete && !own.containsKey(id)) {
                boolean newer = RuleHistory.isNewerThan(id, declared.orElse(FactModel.V1));
                if (original.isDesignRule()) {
                    (newer ? inherited : expected).put(id, original);
                } else if (!newer && (reviewsChoices || !reviewsChoices(original))) {
                    // Leaving a rule out disables it, unless the library lists the successor in its place.
                    RuleHistory.portedTo(id)
                            .filter(next -> !own.containsKey(next))
                            .ifPresent(disabledSuccessors::add);
                }
            }
        });
    }

    /// A library without any such rule has always been subject to the shipped ones.
    private static boolean reviewsChoices(RuleFile rule) {
        return rule.rule().contains(DesignChoice.class.getSimpleName());
    }

    /// A rule can show that it is more recent than its folder says: by using design facts, or by copying the title.
    private static boolean mayReplace(RuleFile rule, RuleFile original, FactModel model) {
        return !RuleHistory.isNewerThan(rule.id(), model)
                || (rule.isDesignRule() && !RuleHistory.isNewerThan(rule.id(), FactModel.V4))
                || rule.card().title().equals(original.card().title());
    }

    private void replace(RuleFile original, RuleFile rule) {
        replacements.add(
                new Advice.Replacement(rule.id(), rule.id(), rule.card().title()));
        RuleHistory.portedTo(rule.id())
                .filter(next -> !custom.containsKey(next))
                .ifPresent(next -> {
                    disabledSuccessors.add(next);
                    replacements.add(
                            new Advice.Replacement(next, rule.id(), rule.card().title()));
                });
        // A rule that reports only problems may be loosened until it is silent.
        if (original.isDesignRule() && (!rule.isDesignRule() || RuleText.alwaysGivesEvidence(original.rule()))) {
            expected.put(rule.id(), original);
        }
    }

    /// Returns the rules that the folder's author wrote or edited.
    Map<String, RuleFile> custom() {
        return Collections.unmodifiableMap(custom);
    }

    /// Returns the shipped rules that run beside the library because they are newer than the folder.
    Map<String, RuleFile> inherited() {
        return Collections.unmodifiableMap(inherited);
    }

    /// Returns the removed or replaced design rules whose checks still need evidence.
    Map<String, RuleFile> expected() {
        return Collections.unmodifiableMap(expected);
    }

    Optional<Problem> outdatedCopies() {
        String others = outdated.size() > 1 ? " The folder has " + outdated.size() + " such copies." : "";
        return outdated.stream()
                .findFirst()
                .map(
                        rule -> Problem.at(
                                        rule.path(),
                                        0,
                                        rule.id(),
                                        rule.id()
                                                + " is a copy from an earlier release and lacks later corrections, so verdicts can be wrong."
                                                + others)
                                .maybe(
                                        "Keep only your own rules in the folder, without index.txt. The current shipped rules then apply too."));
    }

    List<Advice.Replacement> replacements() {
        return List.copyOf(replacements);
    }

    /// Returns whether a custom rule and a newer shipped rule both have this ID. An exception means the custom one.
    boolean isShared(String id) {
        return custom.containsKey(id) && inherited.containsKey(id);
    }

    /// Returns the disabled rules of the library: those named, and the successors of disabled and replaced ones.
    Set<String> disabled(List<String> off) {
        Set<String> disabled = successors(off);
        disabled.removeIf(this::isShared);
        disabled.addAll(off);
        return disabled;
    }

    /// Returns the disabled rules among those that are inherited or expected.
    Set<String> disabledShipped(List<String> off) {
        Set<String> disabled = successors(off);
        off.stream().filter(id -> !isShared(id)).forEach(disabled::add);
        return disabled;
    }

    private Set<String> successors(List<String> off) {
        Set<String> successors = new HashSet<>(disabledSuccessors);
        for (String id : off) {
            if (!isShared(id)) {
                RuleHistory.portedTo(id).ifPresent(successors::add);
            }
        }
        return successors;
    }
}
