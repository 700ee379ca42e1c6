package io.faultline.lab;

import io.faultline.fabric.vm.Vm;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The constraint `never: outage`, which charges for each VM that the learner takes offline.
@NullMarked
public record OutageRule(List<Permitted> permitted) {

    /// An outage that costs nothing.
    ///
    /// @param names of VMs, or of the hosts on which they run; they can contain drawn values. Empty for all VMs.
    /// @param onlyByFault whether it must follow from a simulated failure, and not from a command of Windows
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
                                        .anyMatch(name ->
                                                name.equalsIgnoreCase(vm.id().title())
                                                        || name.equalsIgnoreCase(
                                                                vm.owner().name()))));
    }
}
