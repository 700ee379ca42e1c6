package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Sentence;
import io.faultline.lab.reader.LabLibrary;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A requirement about any host or each VM fails if the reference design breaks it on a single one.
@NullMarked
@Tag("long")
class CustomerRequirementsTest {
    private static final LabLibrary LABS = LabLibrary.shipped();

    /// Commands after the reference solution, and the check that they must fail.
    private record Breach(String check, List<String> commands) {
        Breach(String check, String... commands) {
            this(check, List.of(commands));
        }
    }

    @ParameterizedTest
    @MethodSource("io.faultline.rehearsal.FinalExamCustomersTest#customers")
    void breakingARequirementOnOneHostOrVmFailsIt(String customer) {
        Lab lab = LABS.lab(customer);
        List<Breach> breaches = breachesOf(reference(lab).stage().state()).stream()
                .filter(breach -> lab.check(breach.check()).isPresent())
                .toList();
        assertThat(lostAfter(lab, List.of())).as("the reference").isEmpty();
        var softly = new SoftAssertions();

        for (int index = 0; index < breaches.size(); index += Sweep.of(5, 1)) {
            Breach breach = breaches.get(index);
            softly.assertThat(lostAfter(lab, breach.commands()))
                    .as("%s", breach)
                    .contains(breach.check());
        }

        assertThat(breaches).hasSizeGreaterThan(10);
        softly.assertAll();
    }

    @Test
    void aVmThatCannotLeaveTheNewerOfTwoHostsFailsTheDrain() {
        Lab clinic = LABS.lab("customer-clinic");
        Vm booking = reference(clinic).stage().state().vms().stream()
                .filter(vm -> vm.id().name().equals("BOOKING"))
                .findFirst()
                .orElseThrow();

        assertThat(lostAfter(clinic, withoutCompatibilityMode(booking)))
                .containsExactlyInAnyOrder("live-migration", "processor-compatibility");
    }

    private static List<String> lostAfter(Lab lab, List<String> commands) {
        LabRun run = reference(lab);
        for (String command : commands) {
            assertThat(run.attempt(new Move.Typed("", 1, command, Sentence.of(command))))
                    .as(command)
                    .isTrue();
        }
        return Damage.submit(run);
    }

    private static LabRun reference(Lab lab) {
        return LabRun.of(
                Play.of(lab, 1, Mode.EXAM), LabSolution.read(LABS.folder(lab.id()), "golden.yaml", lab), _ -> {});
    }

    private static List<Breach> breachesOf(FabricState built) {
        List<Breach> breaches = new ArrayList<>();
        List<HostId> nodes = built.clusters().getFirst().nodes();
        for (HostId node : nodes) {
            String closeFirewall =
                    "Disable-NetFirewallRule -CimSession " + node + " -DisplayName 'Hyper-V (MIG-TCP-In)'";
            breaches.add(new Breach("live-migration", closeFirewall));
            breaches.add(new Breach("processor-compatibility", closeFirewall));
            breaches.add(new Breach("failover-clustering", "Rename-VMSwitch LAN -NewName Other -ComputerName " + node));
        }
        long processors = nodes.stream()
                .map(node -> built.host(node).cpu().name())
                .distinct()
                .count();
        for (Vm vm : built.vms()) {
            if (vm.isClustered()) {
                addBreachesOfRole(vm, breaches);
                if (nodes.size() > 2) {
                    nodes.stream()
                            .filter(node -> !node.equals(vm.owner()))
                            .forEach(node ->
                                    breaches.add(new Breach("processor-compatibility", withoutOwner(vm, node, nodes))));
                }
                if (processors > 1) {
                    breaches.add(new Breach("processor-compatibility", withoutCompatibilityMode(vm)));
                }
            }
        }
        built.replicas()
                .current()
                .forEach(replication -> breaches.add(new Breach(
                        "hyper-v-replica",
                        "Suspend-VMReplication "
                                + built.vm(replication.primary()).id() + " -ComputerName "
                                + built.vm(replication.primary()).owner())));
        return breaches;
    }

    private static void addBreachesOfRole(Vm vm, List<Breach> breaches) {
        String role = "(Get-ClusterGroup " + vm.id() + " -Cluster CLU1)";
        String onHost = " " + vm.id() + " -ComputerName " + vm.owner();
        breaches.add(new Breach("failover-clustering", role + ".Priority = 0"));
        breaches.add(new Breach("live-migration", role + ".Priority = 1000"));
        breaches.add(new Breach("failover-clustering", "Set-VMNetworkAdapterVlan" + onHost + " -Access -VlanId 9"));

        String[] backToLocalDrive = {
            "Remove-ClusterGroup " + vm.id() + " -Cluster CLU1 -RemoveResources -Force",
            "Move-VMStorage" + onHost + " -DestinationStoragePath D:\\Back"
        };
        breaches.add(new Breach("storage-migration", backToLocalDrive));
        breaches.add(new Breach("storage-spaces-direct", backToLocalDrive));
    }

    private static String withoutOwner(Vm vm, HostId removed, List<HostId> nodes) {
        return "Set-ClusterOwnerNode -Cluster CLU1 -Resource 'Virtual Machine " + vm.id() + "' -Owners "
                + nodes.stream()
                        .filter(node -> !node.equals(removed))
                        .map(HostId::name)
                        .collect(Collectors.joining(","));
    }

    private static List<String> withoutCompatibilityMode(Vm vm) {
        String onHost = " " + vm.id() + " -ComputerName " + vm.owner();
        return List.of(
                "Stop-VM" + onHost,
                "Set-VMProcessor" + onHost + " -CompatibilityForMigrationEnabled $false",
                "Start-VM" + onHost);
    }
}
