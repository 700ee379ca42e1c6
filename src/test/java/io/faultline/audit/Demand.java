package io.faultline.audit;

import io.faultline.audit.Customer.Vm;
import java.util.Arrays;
import java.util.function.Predicate;

/// What some VMs of a customer need after growth. A figure is 0 if the advisor was not told its total.
record Demand(Customer customer, Predicate<Vm> selected) {
    static Demand ofAll(Customer customer) {
        return new Demand(customer, _ -> true);
    }

    long count() {
        return customer.vms().stream().filter(selected).count();
    }

    /// A share needs the number of VMs, unless it is all of them.
    private boolean knows(String total) {
        return customer.knows(total)
                && (customer.knows("vmCount") || count() == customer.vms().size());
    }

    double memory() {
        return knows("vmMemory") ? customer.growth() * customer.sum(selected, Vm::memory) : 0;
    }

    double largestVm() {
        return customer.vms().stream()
                .filter(selected)
                .mapToDouble(Vm::memory)
                .max()
                .orElse(0);
    }

    double vcpus() {
        return knows("vcpus") ? customer.growth() * customer.sum(selected, Vm::vcpus) : 0;
    }

    double busyCores() {
        return knows("peakCpuCores") && vcpus() > 0
                ? (double) customer.busyCores() * vcpus() / customer.sum(_ -> true, Vm::vcpus)
                : 0;
    }

    double disks() {
        return knows("vmStorage") ? customer.growth() * customer.sum(selected, Vm::disk) : 0;
    }

    /// Returns today's sustained writes: the average, or the peak if only that is stated.
    double sustainedWrites() {
        if (customer.isSampled()) {
            return Arrays.stream(customer.samples(selected)).average().orElseThrow();
        }
        return knows("averageWrites") ? customer.sum(selected, Vm::average) : peakWrites();
    }

    /// Returns today's peak writes.
    double peakWrites() {
        if (customer.isSampled()) {
            return Arrays.stream(customer.samples(selected)).max().orElseThrow();
        }
        return knows("writes") ? customer.peakFactor() * customer.sum(selected, Vm::average) : 0;
    }
}
