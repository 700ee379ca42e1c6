package io.faultline.ui.lab.wizards;

import io.faultline.console.CommandText;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.fabric.vm.VhdFile;
import io.faultline.kernel.SimTime;
import io.faultline.precondition.VhdPreconditions;
import io.faultline.precondition.VmMemoryPreconditions;
import io.faultline.source.Quantity;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormValues;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The fields and commands that the New Virtual Machine Wizard shares with the settings of a VM.
final class VmFields {
    static final FieldSpec<Long> STARTUP_MEMORY = FormFields.size("memory", "Startup memory");
    static final FieldSpec<Boolean> DYNAMIC_MEMORY = FormFields.checkBox("dynamic", "Use Dynamic Memory");
    static final FieldSpec<Integer> PROCESSORS = FormFields.integer("processors", "Virtual processors", 1, 2_048);
    static final FieldSpec<Long> DISK_SIZE = FormFields.size("diskSize", "Disk size")
            .withDefault(127L << 30)
            .validate(VmFields::checkDiskSize)
            .halfWidth();
    static final FieldSpec<Boolean> FIXED_DISK = FormFields.dropDown(
                    "diskType",
                    "Disk type",
                    List.of(FieldOption.of(false, "Dynamically expanding"), FieldOption.of(true, "Fixed size")))
            .halfWidth();

    private VmFields() {}

    /// Creates the choice of a virtual switch; an empty name stands for none.
    ///
    /// @param current stays selectable even if the host has no such switch
    static FieldSpec<String> virtualSwitch(Function<FormValues, Host> host, String current) {
        Function<FormValues, List<String>> switches =
                host.andThen(of -> of.software().hyperV().switches());
        return FormFields.choice(
                        "switch",
                        "Virtual switch",
                        values -> FieldOption.all(
                                Stream.concat(Stream.of("", current), switches.apply(values).stream())
                                        .distinct()
                                        .toList(),
                                name -> name.isEmpty() ? "Not connected" : name))
                .withDefault(current)
                .helpFrom(values -> switches.apply(values).isEmpty()
                        ? "This host has no virtual switch. To add one, select New Virtual Switch in its menu."
                        : "");
    }

    static Optional<String> checkMemory(String vm, long bytes, Host host) {
        return VmMemoryPreconditions.checkStartup(vm, bytes, host)
                .map(Refusal::text)
                .or(() -> WizardChecks.wholeMegabytes(bytes));
    }

    static Optional<String> checkProcessors(int count, Host host) {
        int available = host.cpu().cores();
        return WizardChecks.errorIf(
                count > available, host.id() + " has " + available + " logical processors. Enter at most that many.");
    }

    static Optional<String> checkDiskSize(long bytes) {
        return WizardChecks.wholeMegabytes(bytes)
                .or(() -> VhdPreconditions.size(bytes).map(Refusal::text));
    }

    /// Checks that the volume has room for the new disk that the values describe.
    static Optional<String> checkSpace(FabricState state, VhdPath path, FormValues values) {
        long bytes = VhdFile.empty(path, values.get(DISK_SIZE), values.get(FIXED_DISK))
                .fileBytes();
        return VhdPreconditions.space(state, path.volume(), bytes, SimTime.ZERO).map(Refusal::text);
    }

    /// Returns a path for a new disk that is named after its VM, with a number if that name is taken.
    static VhdPath newDiskPath(FabricState state, VolumeId volume, String vm, Predicate<VhdPath> allowed) {
        String stem = WizardChecks.name(vm).isEmpty() ? vm : "Disk";
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> new VhdPath(volume, stem + (number == 1 ? "" : "-" + number) + DataDisk.END))
                .filter(path -> VhdPreconditions.unused(state, path).isEmpty() && allowed.test(path))
                .findFirst()
                .orElseThrow();
    }

    static String newDiskCommand(FabricState state, HostId host, VhdPath path, FormValues values) {
        return "New-VHD -Path " + CommandText.quote(fullPath(state, path)) + " -SizeBytes "
                + Quantity.print(values.get(DISK_SIZE)) + (values.get(FIXED_DISK) ? " -Fixed" : " -Dynamic") + on(host);
    }

    static String fullPath(FabricState state, VhdPath path) {
        return CommandText.path(state, new VolumeFolder(path.volume(), path.file()));
    }

    static String on(HostId host) {
        return " -ComputerName " + CommandText.quote(host.name());
    }
}
