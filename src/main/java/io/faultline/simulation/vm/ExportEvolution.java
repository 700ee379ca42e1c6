package io.faultline.simulation.vm;

import io.faultline.fabric.VmId;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.VhdFile;
import io.faultline.fabric.vm.VhdInventory;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmExport;
import java.util.Objects;

/// Applies the end of an export, and an import that registers it in place.
public final class ExportEvolution {
    private ExportEvolution() {}

    public static FabricState finished(FabricState state, VmId vm) {
        VmExport export = state.maintenance().export(vm).orElseThrow();
        VhdInventory vhds = state.maintenance().vhds();
        for (VhdFile file : export.files()) {
            vhds = vhds.with(file);
        }
        return state.withMaintenance(state.maintenance().with(export.whole()).with(vhds));
    }

    /// The imported VM takes the place of its original, whether or not that was deleted.
    public static FabricState imported(FabricState state, MigrationEvent.VmImported event) {
        VmExport export = state.maintenance().importable().stream()
                .filter(one -> one.vm().equals(event.vm())
                        && one.volume().equals(event.volume())
                        && one.folder().equals(event.path()))
                .findFirst()
                .orElseThrow();
        VhdInventory vhds = state.maintenance().vhds();
        for (VhdFile file : export.files()) {
            vhds = vhds.without(file.path());
        }
        Vm original = state.vm(event.vm());
        FabricState next = state.withMaintenance(
                        state.maintenance().without(export).with(vhds))
                .withResidents(state.residents().restoring(original));
        return Ballooning.withConfiguration(
                next,
                original.withSpec(Objects.requireNonNull(export.copy()).spec())
                        .on(event.to())
                        .withDrainedFrom(null));
    }
}
