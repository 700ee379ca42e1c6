package io.faultline.audit;

import io.faultline.audit.Customer.Source;
import io.faultline.audit.Customer.Vm;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes the inventory files of a customer.
record InventoryExport(Customer customer) {
    private static final Instant FIRST_SAMPLE = Instant.parse("2026-12-01T00:05:00Z");

    Map<String, String> files() {
        return switch (customer.source()) {
            case TOTALS -> Map.of();
            case TABLE, TABLE_WITH_VOLUMES -> Map.of("vms.csv", table());
            case RVTOOLS -> Map.of("RVTools_tabvInfo.csv", vInfo(), "RVTools_tabvHost.csv", vHost());
            case COLLECTOR -> Map.of("collector.json", collector());
        };
    }

    private String table() {
        boolean volumes = customer.source() == Source.TABLE_WITH_VOLUMES;
        return "VM,Memory (MB),vCPU,Disk (GB)" + (volumes ? ",Volume\n" : "\n")
                + eachVm("\n", vm -> row(vm.name(), vm.memoryMb(), vm.vcpus(), vm.diskGb()) + (volumes ? ",CSV1" : ""));
    }

    private String vInfo() {
        return "VM,Powerstate,Template,CPUs,Memory,Provisioned MiB,Cluster,Host\n"
                + eachVm(
                        "\n",
                        vm -> row(
                                vm.name(),
                                "poweredOn",
                                "False",
                                vm.vcpus(),
                                vm.memoryMb(),
                                vm.diskGb() * 1024,
                                "Prod",
                                host(vm.host())));
    }

    private String vHost() {
        return "Host,Cluster,CPU Model,# CPU,# Cores,# Memory\n"
                + eachHost(
                        "\n",
                        index -> row(host(index), "Prod", processor(), 2, cores(), (long) (memory() / Quantities.MB)));
    }

    private String collector() {
        String socket = "{\"name\":\"" + processor() + "\",\"cores\":" + cores() / 2 + "}";
        String samples = IntStream.range(0, customer.profile().size())
                .mapToObj(index -> "{\"time\":\"%s\",\"seconds\":%s,\"bytesPerSecond\":[%s]}"
                        .formatted(
                                FIRST_SAMPLE.plusSeconds((long) index * Customer.SAMPLE_SECONDS),
                                Customer.SAMPLE_SECONDS,
                                eachVm(",", vm -> String.valueOf(customer.sample(vm, index) * 1024))))
                .collect(Collectors.joining(","));
        return """
                {"format":"faultline/collector/1","collected":"2027-01-01T00:00:00Z","cluster":null,"hosts":[%s],\
                "vms":[%s],"failures":[],"unread":[],"writeSamples":[%s]}""".formatted(
                        eachHost(",", index -> """
            {"name":"%s","memoryBytes":%s,"operatingSystem":"Microsoft Windows Server 2022 Datacenter","build":20348,\
            "domainJoined":true,"processors":[%s,%3$s],"fastestAdapterBitsPerSecond":25000000000}""".formatted(host(index), (long) memory(), socket)),
                        eachVm(",", vm -> """
            {"name":"%s","host":"%s","state":"Running","clustered":false,"memoryAssignedBytes":%s,"processors":%s,\
            "replicationMode":"None","disks":[{"storage":"Local","volume":"","sizeBytes":%s}]}""".formatted(
                                        vm.name(), host(vm.host()), (long) vm.memory(), vm.vcpus(), (long) vm.disk())),
                        samples);
    }

    private String processor() {
        return customer.value("have.processors").orElseThrow().replaceAll("[\\[\\]']", "");
    }

    private int cores() {
        return (int) customer.number("have.hostCores", 0);
    }

    private double memory() {
        return customer.number("have.hostMemory", 0);
    }

    private static String host(int index) {
        return index < 0 ? "" : "host" + (index + 1);
    }

    private String eachVm(String separator, Function<Vm, String> text) {
        return customer.vms().stream().map(text).collect(Collectors.joining(separator));
    }

    private String eachHost(String separator, IntFunction<String> text) {
        return IntStream.range(0, (int) customer.number("have.hosts", 0))
                .mapToObj(text)
                .collect(Collectors.joining(separator));
    }

    private static String row(Object... cells) {
        return Stream.of(cells).map(String::valueOf).collect(Collectors.joining(","));
    }
}
