package io.faultline.lab;

import io.faultline.fabric.vm.Vm;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A house rule, told beforehand: collateral damage that costs points in any step, or voids the attempt.
///
/// @param rule    the rule in words
/// @param fail    what is said when it was broken
/// @param penalty points that it costs, 0 when it voids
/// @param voids   nothing is earned once it was broken
/// @param outage  present if the penalty applies to each VM that the learner takes offline
public record Guard(
        String id,
        String rule,
        Tense.Never never,
        Sentence fail,
        int penalty,
        boolean voids,
        Optional<OutageRule> outage,
        int line) {
    Guard filled(Variant variant) {
        return new Guard(id, variant.text(rule), never, fail, penalty, voids, outage, line);
    }

    /// The constraint `never: outage`, which charges for each VM that the learner takes offline.
    public record OutageRule(List<Permitted> permitted) {

        /// An outage that costs nothing.
        ///
        /// @param names of VMs or their hosts, which can contain drawn values and end in `*`; empty for all VMs
        /// @param onlyByFault whether it must follow from a simulated failure
        /// @param fromStep the step that the learner must have reached
        public record Permitted(List<String> names, boolean onlyByFault, Optional<String> fromStep) {}

        /// Returns whether an outage of a VM costs nothing.
        public boolean permits(Vm vm, boolean byFault, Predicate<String> isReached, Variant variant) {
            return permitted.stream()
                    .anyMatch(one -> (byFault || !one.onlyByFault())
                            && one.fromStep().stream().allMatch(isReached)
                            && (one.names().isEmpty()
                                    || one.names().stream()
                                            .map(variant::text)
                                            .anyMatch(name -> matches(
                                                            name, vm.id().title())
                                                    || matches(name, vm.owner().name()))));
        }

        private static boolean matches(String pattern, String name) {
            return pattern.endsWith("*")
                    ? name.regionMatches(true, 0, pattern, 0, pattern.length() - 1)
                    : name.equalsIgnoreCase(pattern);
        }
    }
}
