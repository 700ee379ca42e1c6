package io.faultline.ui.lab.wizards;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The settings of a VM and of its clustered role. It runs a command for each setting that was changed.
public final class VmSettingsWizard {
    private VmSettingsWizard() {}

    /// Creates the settings of the clustered role alone, which need neither the VM's host nor its storage.
    public static CommandWizard ofRole(FabricState state, ClusterId cluster, VmId id) {
        VmRoleSettings role = new VmRoleSettings(state.cluster(cluster), state.vm(id));
        return CommandWizard.of(
                        "Role settings for " + id.title(), "Apply", role.addTo(FormSpec.paged()), role::commands)
                .withForecast(role::forecast);
    }

    public static CommandWizard of(FabricState state, VmId id) {
        Vm vm = state.vm(id);
        VmMemorySettings memory = new VmMemorySettings(state.host(vm.owner()), vm);
        VmProcessorSettings processor = new VmProcessorSettings(state.host(vm.owner()), vm);
        VmDiskSettings disks = new VmDiskSettings(state, vm);
        String connected = vm.spec().hardware().virtualSwitch();
        FieldSpec<String> virtualSwitch = VmFields.virtualSwitch(_ -> state.host(vm.owner()), connected);
        Optional<VmRoleSettings> role = Optional.ofNullable(vm.spec().cluster())
                .map(state::cluster)
                .filter(Cluster::up)
                .map(cluster -> new VmRoleSettings(cluster, vm));
        String iso = vm.spec().hardware().iso();
        FieldSpec<String> image = FormFields.text("image", "Image file")
                .withDefault(iso)
                .optional()
                .inputHelp("Leave this empty to eject the file.");
        FormSpec devices = disks.addTo(processor.addTo(memory.addTo(FormSpec.propertySheet())));
        FormSpec hardware = (vm.spec().hardware().dvd() ? devices.page("DVD Drive", image) : devices)
                .page("Network Adapter", virtualSwitch);
        FormSpec form = role.map(settings -> settings.addTo(hardware)).orElse(hardware);
        return new CommandWizard("Settings for " + id.title() + " on " + vm.owner(), "Apply", form, (values, print) -> {
                    List<String> lines = new ArrayList<>(memory.lines(values));
                    lines.addAll(processor.lines(values, print));
                    lines.addAll(disks.lines(values));
                    if (vm.spec().hardware().dvd()
                            && !values.find(image).orElse("").equals(iso)) {
                        lines.add(print.apply(new HardwareCommand.SetDvd(
                                id, values.find(image).orElse(""))));
                    }
                    if (!values.get(virtualSwitch).equals(connected)) {
                        lines.add(print.apply(new HardwareCommand.ConnectVm(id, values.get(virtualSwitch))));
                    }
                    role.ifPresent(settings ->
                            settings.commands(values).stream().map(print).forEach(lines::add));
                    return lines;
                })
                .withForecast(values ->
                        role.map(settings -> settings.forecast(values)).orElse(List.of()));
    }
}
