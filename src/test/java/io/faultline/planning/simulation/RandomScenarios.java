package io.faultline.planning.simulation;

import io.faultline.audit.CarelessAnswers;
import io.faultline.audit.Customer;
import io.faultline.audit.CustomerGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The scenario files of generated customers, with gaps and some values that do not fit.
public final class RandomScenarios {

    private RandomScenarios() {}

    /// Returns a customer with at most 200 VMs, who states totals instead of an inventory. It has no `target`, so that
    /// a file can state the hardware that results from the changes of a design.
    public static Customer customer(long seed) {
        Customer drawn = CustomerGenerator.draw(seed).from(Customer.Source.TOTALS);
        for (String path : List.copyOf(drawn.values().keySet())) {
            drawn = path.startsWith("target") ? drawn.without(path) : drawn;
        }
        return CarelessAnswers.of(drawn);
    }

    public static String small(long seed) {
        return customer(seed).scenario();
    }

    /// Returns the text of a scenario with 8,000 VMs.
    public static String fullSize(long seed) {
        return CustomerGenerator.drawFullSize(seed).scenario();
    }

    /// Returns a drawn scenario that once failed. It is a file, because a seed changes with the generator.
    public static String kept(String name) {
        try {
            return Files.readString(Path.of("src/test/resources/scenarios", name + ".yaml"));
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    /// Returns the VMs of a customer as the entries of `have`, for a test that varies everything else itself.
    public static String workload(long seed) {
        Customer drawn = CustomerGenerator.draw(seed);
        return "vmCount: %s, vcpus: %s, vmMemory: %sMB, vmStorage: %sGB, writes: %sKB/s"
                .formatted(
                        drawn.vms().size(),
                        drawn.vms().stream().mapToLong(Customer.Vm::vcpus).sum(),
                        drawn.vms().stream().mapToLong(Customer.Vm::memoryMb).sum(),
                        drawn.vms().stream().mapToLong(Customer.Vm::diskGb).sum(),
                        drawn.vms().stream().mapToLong(Customer.Vm::averageKb).sum());
    }
}
