package io.faultline.console.cmdlet.migration;

import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Truth;
import io.faultline.console.cmdlet.VmNames;
import io.faultline.console.rows.Row;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmOption;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/// The properties and stored settings that the objects of a VM and its devices share.
public final class VmDevices {
    private static final String LIMIT_EFFECT =
            "The simulated guest does not slow down, but the health check of a lab counts a lower limit as lost processor capacity.";

    private VmDevices() {}

    /// Adds the properties that name a device and its VM.
    public static Row identify(Row row, Vm vm, String name) {
        String id = VmNames.guid(vm.id());
        return row.with("VMName", vm.id().title())
                .with("Name", name)
                .with("Id", "Microsoft:" + (id + "\\" + guid(name)).toUpperCase(Locale.ROOT))
                .with("VMId", id)
                .with("VMSnapshotId", new UUID(0, 0).toString())
                .with("VMSnapshotName", "")
                .with("ComputerName", vm.owner().name())
                .with("IsDeleted", false);
    }

    /// Returns a GUID that depends only on the text.
    public static String guid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// Adds the options that `Get-<noun>` shows.
    public static Row withOptions(Row row, Vm vm, String noun) {
        for (VmOption option : options(noun)) {
            int value = vm.spec().hardware().settings().option(option);
            row.with(option.toString(), option.isBoolean() ? (Object) (value == 1) : (Object) value);
        }
        return row;
    }

    /// Returns a `Set-` cmdlet with a parameter for each of its options.
    public static Cmdlet withOptions(Cmdlet cmdlet) {
        List<Parameter> all = new ArrayList<>(cmdlet.parameters());
        String stored = "Stores the setting, so that Get-" + noun(cmdlet)
                + " shows it. This parameter has no effect in this simulator.";
        for (VmOption option : options(noun(cmdlet))) {
            String help = option == VmOption.MAXIMUM
                    ? "Limits the virtual processors to this percentage. " + LIMIT_EFFECT
                    : stored;
            all.add(
                    option.isBoolean()
                            ? Truth.parameter(option.toString(), help)
                            : Parameter.whole(option.toString(), option.minimum(), option.maximum(), help));
        }
        return new Cmdlet(cmdlet.name(), cmdlet.module(), cmdlet.synopsis(), cmdlet.example(), all, cmdlet.body());
    }

    /// Returns a command for each supplied option and each VM that the given parameter names.
    public static List<Command> setOptions(Call call, String parameter) {
        List<Command> commands = new ArrayList<>();
        for (VmOption option : options(noun(call.cmdlet()))) {
            Optional<Integer> value = option.isBoolean()
                    ? Optional.ofNullable(Truth.of(call, option.toString())).map(on -> on ? 1 : 0)
                    : call.number(option.toString()).map(Number::intValue);
            if (option == VmOption.MAXIMUM
                    && value.filter(percent -> percent < option.maximum()).isPresent()
                    && !call.variables().options().verbatim()) {
                call.warn("-Maximum limits the processors of the VM. " + LIMIT_EFFECT);
            }
            value.ifPresent(given -> call.texts(parameter).stream()
                    .flatMap(name -> Lookup.vms(call, name).stream())
                    .forEach(vm -> commands.add(new HardwareCommand.SetVmOption(vm, option, given))));
        }
        return commands;
    }

    private static String noun(Cmdlet cmdlet) {
        return cmdlet.name().substring(cmdlet.name().indexOf('-') + 1);
    }

    private static List<VmOption> options(String noun) {
        return Arrays.stream(VmOption.values())
                .filter(option -> option.noun().equals(noun))
                .toList();
    }
}
