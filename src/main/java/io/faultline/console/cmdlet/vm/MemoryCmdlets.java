package io.faultline.console.cmdlet.vm;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Truth;
import io.faultline.console.cmdlet.VmNames;
import io.faultline.console.cmdlet.migration.VmDevices;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.vm.DynamicMemory;
import io.faultline.fabric.vm.Vm;
import java.util.ArrayList;
import java.util.List;

/// The memory of virtual machines.
public final class MemoryCmdlets {
    private MemoryCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                VmDevices.withOptions(Cmdlet.of(
                        "Set-VMMemory",
                        Module.HYPER_V,
                        "Configures the memory of a virtual machine. While the virtual machine is running, you can only lower the minimum, raise the maximum, or resize static memory (Windows Server 2016 and later).",
                        "Set-VMMemory WEB01 -DynamicMemoryEnabled $true -MinimumBytes 1GB -MaximumBytes 16GB",
                        (Body.Action) MemoryCmdlets::set,
                        name().required().called("Name", "VM", "VMMemory").piped(Kind.VM, Kind.VM_MEMORY),
                        VmNames.computer(),
                        Truth.parameter("DynamicMemoryEnabled", "Specifies whether Dynamic Memory is enabled."),
                        Parameter.amount(
                                "StartupBytes",
                                "Specifies the startup memory. With static memory, this is the fixed amount."),
                        Parameter.amount("MinimumBytes", "Specifies the minimum memory for Dynamic Memory."),
                        Parameter.amount("MaximumBytes", "Specifies the maximum memory for Dynamic Memory."))),
                Cmdlet.of(
                        "Get-VMMemory",
                        Module.HYPER_V,
                        "Gets the memory settings of virtual machines.",
                        "Get-VMMemory WEB01",
                        (Body.Query) MemoryCmdlets::get,
                        name(),
                        VmNames.computer()));
    }

    private static Parameter name() {
        return Parameter.of("VMName", Names.VM, "Specifies the virtual machines.")
                .called("Name", "VM")
                .at(0)
                .list()
                .piped(Kind.VM);
    }

    private static List<Command> set(Call call) {
        Boolean dynamic = Truth.of(call, "DynamicMemoryEnabled");
        Long startup = call.number("StartupBytes").map(Number::longValue).orElse(null);
        Long minimum = call.number("MinimumBytes").map(Number::longValue).orElse(null);
        Long maximum = call.number("MaximumBytes").map(Number::longValue).orElse(null);
        List<Command> commands = new ArrayList<>();
        if (dynamic != null || startup != null || minimum != null || maximum != null) {
            call.texts("VMName").stream()
                    .flatMap(name -> Lookup.vms(call, name).stream())
                    .forEach(vm -> commands.add(new HardwareCommand.SetMemory(vm, dynamic, startup, minimum, maximum)));
        }
        commands.addAll(VmDevices.setOptions(call, "VMName"));
        if (commands.isEmpty()) {
            throw call.oneSet();
        }
        return commands;
    }

    private static Listing get(Call call) {
        List<String> names = call.texts("VMName");
        List<Vm> vms = names.isEmpty()
                ? VmNames.all(call)
                : names.stream()
                        .flatMap(name -> Lookup.vms(call, name).stream())
                        .map(call.state()::vm)
                        .toList();
        return Listing.of(vms.stream().map(MemoryCmdlets::row).toList());
    }

    private static Row row(Vm vm) {
        DynamicMemory dynamic = vm.spec().guest().dynamic();
        Row row = Row.of(Kind.VM_MEMORY)
                .with("VMName", vm.id().title())
                .with("DynamicMemoryEnabled", dynamic != null)
                .with("Minimum", dynamic == null ? DynamicMemory.USUAL_MINIMUM : dynamic.minimum())
                .with("Startup", dynamic == null ? vm.spec().memory().bytes() : dynamic.startup())
                .with("Maximum", dynamic == null ? DynamicMemory.USUAL_MAXIMUM : dynamic.maximum());
        return VmDevices.identify(VmDevices.withOptions(row, vm, "VMMemory"), vm, "Memory")
                .known(VmNames.handle(vm));
    }
}
