package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DynamicMemory;
import io.faultline.fabric.vm.Vm;
import io.faultline.source.Quantity;
import java.util.Comparator;
import java.util.Map;

/// Edits a VM. Its fields are the keys of the blueprint; an empty `volume` is the default of its host or
/// cluster.
final class VmEditor implements ItemEditor {

    static Vm vmOf(FabricState state, BlueprintTree node) {
        return ItemEditor.find(state.vms(), vm -> vm.id().name(), node);
    }

    @Override
    public Map<String, String> read(BlueprintTree root, FabricState state, BlueprintTree node) {
        Vm vm = vmOf(state, node);
        DynamicMemory dynamic = vm.spec().guest().dynamic();
        long dataDiskBytes = vm.spec().disks().data().stream()
                .mapToLong(disk -> disk.bytes())
                .sum();
        return Map.of(
                "name", vm.id().name(),
                "on", vm.owner().name(),
                "memory",
                        Quantity.printDecimal(
                                dynamic == null ? vm.spec().memory().bytes() : dynamic.startup()),
                "processorCount", String.valueOf(vm.spec().hardware().settings().processors()),
                "disk", Quantity.printDecimal(vm.spec().disks().bytes() - dataDiskBytes),
                "volume", node.has("volume") ? vm.spec().volume().name() : "",
                "state", vm.state().toString());
    }

    @Override
    public Map<String, String> suggest(BlueprintTree root, FabricState state) {
        Host mostFreeMemory = ItemKind.HOST.nodes(root).stream()
                .map(host -> HostEditor.hostOf(state, host))
                .max(Comparator.comparingLong(host -> host.memoryBytes() - state.memoryUsed(host.id())))
                .orElseThrow(() -> EditorRules.refuse("A VM runs on a host. Add a host first."));
        return Map.of(
                "name", ItemKind.VM.freeName(root, "VM%02d"),
                "on", mostFreeMemory.id().name(),
                "memory", "4GB",
                "processorCount", "2",
                "disk", "60GB",
                "volume", "",
                "state", "Running");
    }

    @Override
    public void write(ItemEdit edit) {
        edit.copy("name", "on", "memory", "processorCount", "disk", "volume", "state");
        edit.attachIfNew("vms");
    }

    @Override
    public void remove(BlueprintTree root, FabricState state, BlueprintTree node) {
        NameReferences.remove(root, ItemKind.VM, node);
    }
}
