package io.faultline.planning.runbook;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives a runbook the customer's names, and says where it cannot.
public final class RunbookNames {

    /// The share of a new witness, with a name that nobody takes for one of their own servers.
    public static final String WITNESS_SHARE = "\\\\YOUR-SERVER\\Witness";

    private static final int LONGEST = 64;

    /// Control and format characters, line breaks and broken Unicode, none of which survives copying and pasting.
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private RunbookNames() {}

    /// Restores the VM names that the import changed, if a blueprint can hold them. The import also replaces
    /// wildcards, which are harmless here because the steps compare names exactly.
    ///
    /// @return the state of the blueprint with those names
    static FabricState restore(InfrastructureDesign design, FabricState state, BlueprintTree blueprint) {
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        state.vms().forEach(vm -> taken.add(vm.id().name()));
        for (int index = 0; index < design.vms().size(); index++) {
            String name = design.vms().get(index).settings().listedName();
            if (!name.isBlank()
                    && name.length() <= LONGEST
                    && !UNPRINTABLE.matcher(name).find()
                    && taken.add(name)) {
                blueprint.vm(state.vm(index)).put("name", name);
            }
        }
        return Blueprint.read("design.yaml", blueprint.toYaml()).state();
    }

    /// Returns the notes on names that the customer must replace.
    static List<String> notes(RunbookContext context) {
        List<String> notes = new ArrayList<>();
        notes.add(
                context.design().hasActualVms()
                        ? "The steps name the assessed VMs of the inventory. They leave out VMs that are off or out of scope. "
                                + "Check the host and cluster names: the import shortens them and replaces characters that a computer name cannot have."
                        : "The VM names are placeholders, because the scenario has no inventory."
                                + workloads(context, context.vms())
                                        .map(text -> " " + text + ".")
                                        .collect(Collectors.joining()));
        if (renaming(context).isPresent()) {
            notes.add(
                    "Some VMs must be renamed before any step can find them. The preconditions of the setup list them.");
        }
        List<String> placeholders = new ArrayList<>();
        RenamedHosts renamed = context.today().renamedHosts();
        context.design().hosts().forEach(host -> placeholders.add(renamed.nameOf(host)));
        context.target()
                .clusters()
                .forEach(cluster -> placeholders.add(cluster.id().name()));
        context.target().replicas().ground().brokers().forEach(broker -> placeholders.add(broker.name()));
        ActualEnvironment actual = context.given().actual();
        context.design().scenario().actual().hosts().forEach(host -> placeholders.remove(host.name()));
        Stream.of(actual.site(true), actual.site(false))
                .forEach(site -> placeholders.removeAll(List.of(site.cluster(), site.broker())));
        if (!placeholders.isEmpty()) {
            notes.add(("Replace these placeholders with the names of your hosts, clusters and Replica Brokers: "
                            + String.join(", ", placeholders) + ". " + renamed.explanation())
                    .strip());
        }
        return notes;
    }

    /// Returns the comment lines of a VM list that say which placeholder is which workload; empty if none is.
    static String workloadComments(RunbookContext context, List<Vm> vms) {
        return workloads(context, vms).map(text -> "# " + text).collect(Collectors.joining("\n"));
    }

    private static Stream<String> workloads(RunbookContext context, List<Vm> vms) {
        if (context.design().hasActualVms()) {
            return Stream.of();
        }
        return context.tiers().stream().filter(tier -> !tier.name().isEmpty()).flatMap(tier -> {
            List<Vm> members = vms.stream()
                    .filter(vm -> context.designVm(vm).group() == tier.index())
                    .sorted(Comparator.comparingInt(vm -> vm.id().index()))
                    .toList();
            return members.isEmpty()
                    ? Stream.of()
                    : Stream.of(UNPRINTABLE.matcher(tier.name()).replaceAll(" ") + ": " + range(members));
        });
    }

    private static String range(List<Vm> vms) {
        List<String> names = vms.stream().map(vm -> vm.id().title()).toList();
        boolean consecutive = vms.getLast().id().index() - vms.getFirst().id().index() == vms.size() - 1;
        return consecutive && names.size() > 2 ? names.getFirst() + " to " + names.getLast() : String.join(", ", names);
    }

    /// Returns the precondition for VMs whose name in the steps differs from the inventory.
    public static Optional<String> renaming(RunbookContext context) {
        List<String> renamed = new ArrayList<>();
        for (Vm vm : context.vms()) {
            DesignVm source = context.designVm(vm);
            String listed = source.settings().listedName();
            if (!listed.isEmpty() && !listed.equals(vm.id().title())) {
                renamed.add("\"" + vm.id().title() + "\" stands for \"" + listed + "\" ("
                        + Units.size(source.memoryBytes()) + " of memory, planned for " + vm.owner() + ")");
            }
        }
        return renamed.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "You have renamed these VMs (in Hyper-V, with Rename-VM), because the steps need unique names of up to 64 printable characters: "
                                + String.join("; ", renamed) + ".");
    }
}
