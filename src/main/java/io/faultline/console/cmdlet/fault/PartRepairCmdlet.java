package io.faultline.console.cmdlet.fault;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.DriveUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The `Repair-Fault` of an incident, which sends a technician to one physical part.
///
/// It never looks at a hidden fault, so its errors and `-WhatIf` cannot show whether a guess is right.
@NullMarked
public final class PartRepairCmdlet {
    public static final String NAME = "Repair-Fault";
    private static final String USAGE = "Name one part: -Drive <drive>, -NetworkPort <host> -Adapter <adapter>, "
            + "-Network <network>, -StoragePath <node>, -Volume <volume>, -PowerLoss <host>, -SiteLine <site>, <site> "
            + "or -Witness <cluster>. Use Windows cmdlets to change settings.";
    private static final List<Parameter> PARTS = List.of(
            part(
                    "Drive",
                    Names.DRIVE,
                    "Specifies the drive to reseat or replace, by name, serial number or unique ID."),
            part(
                    "NetworkPort",
                    Names.HOST,
                    "Specifies the host whose network adapter and cable to repair. Requires -Adapter or -Network."),
            part("Adapter", Names.NETWORK, "Specifies the physical adapter for -NetworkPort."),
            part(
                    "Network",
                    Names.NETWORK,
                    "Specifies the network whose physical switch to repair. With -NetworkPort, selects the host's adapter on that network."),
            part("StoragePath", Names.NODE, "Specifies the node whose connection to the SAN to repair."),
            part(
                    "Volume",
                    Names.VOLUME,
                    "Specifies the volume whose storage device to repair. With -StoragePath, selects the path to that volume."),
            part("PowerLoss", Names.HOST, "Specifies the host whose power to restore or, if it hangs, to cycle."),
            part("SiteLine", Names.SITE, "Specifies the two sites whose WAN link to repair."),
            part("Witness", Names.CLUSTER, "Specifies the cluster whose witness server or disk to repair."));
    private static final Set<List<String>> PAIRS = Set.of(
            List.of("NetworkPort", "Adapter"), List.of("NetworkPort", "Network"), List.of("StoragePath", "Volume"));

    private PartRepairCmdlet() {}

    /// Returns the cmdlet as help and completion describe it.
    public static Cmdlet described(Cmdlet unrestricted) {
        return create(unrestricted, PARTS);
    }

    /// Returns the cmdlet that runs. It also binds the parameters that it refuses, to explain what to use instead.
    public static Cmdlet executable(Cmdlet unrestricted) {
        List<Parameter> parameters = new ArrayList<>(unrestricted.parameters());
        parameters.removeIf(one -> one.name().equals("Site")); // here, it abbreviates -SiteLine
        parameters.add(Parameter.flag("All", USAGE));
        parameters.replaceAll(one -> new Parameter(
                one.name(),
                one.type(),
                one.position(),
                one.mandatory(),
                one.many(),
                List.of(),
                one.note(),
                one.aliases()));
        return create(unrestricted, parameters);
    }

    private static Cmdlet create(Cmdlet unrestricted, List<Parameter> parameters) {
        return new Cmdlet(
                NAME,
                Module.FAULTLINE,
                "Sends a technician to repair one physical part. If the part is not faulty, that counts as a hint, and the solution is not unaided.",
                "Repair-Fault -NetworkPort HV01 -Adapter NIC1",
                parameters,
                Body.returning(
                        call -> repair(call, (Body.Action) unrestricted.body()),
                        (_, _, _) -> Listing.of(
                                List.of(Objects.row("The technician found a fault in this part and repaired it.")))));
    }

    private static Parameter part(String name, Names names, String help) {
        Parameter parameter = Parameter.of(name, names, help);
        return names == Names.SITE ? parameter.list() : parameter;
    }

    private static List<Command> repair(Call call, Body.Action unrestricted) {
        List<Command> commands = namesOnePart(call) ? unrestricted.commands(call) : List.of();
        boolean virtualDisk = commands.stream()
                .anyMatch(command -> command instanceof Incident.RepairVolume(var volume)
                        && call.state().volume(volume).disk() != null);
        if (commands.size() != 1 || virtualDisk) {
            throw call.fails(
                    ShellError.Kind.PARAMETER,
                    "OnePartRequired",
                    "OnePartRequired",
                    "In an incident, a technician repairs only one physical part, which you must name without wildcards. No technician was sent.",
                    USAGE);
        }
        return commands.getFirst() instanceof Incident.MendDrive repair ? replace(call, repair) : commands;
    }

    /// A replacement joins the pool by itself, even if the old drive was retired or removed first. The simulation does
    /// that only for a dead drive.
    private static List<Command> replace(Call call, Incident.MendDrive repair) {
        Drive drive = call.state().storage().drive(repair.drive());
        if (drive.condition() != DriveCondition.SLOW && drive.condition() != DriveCondition.FAILING) {
            return List.of(repair);
        }
        if (drive.pool() == null) {
            return List.of(repair, new PoolCommand.ResetDrive(drive.id()));
        }
        return drive.usage() == DriveUsage.RETIRED
                ? List.of(repair, new PoolCommand.SetDriveUsage(drive.id(), DriveUsage.AUTO_SELECT))
                : List.of(repair);
    }

    private static boolean namesOnePart(Call call) {
        List<String> given =
                PARTS.stream().map(Parameter::name).filter(call::has).toList();
        long all = call.cmdlet().parameters().stream()
                .map(Parameter::name)
                .filter(call::has)
                .count();
        boolean complete =
                PAIRS.contains(given) || (given.size() == 1 && !call.has("NetworkPort") && !call.has("Adapter"));
        return complete
                && all == given.size()
                && given.stream().flatMap(name -> call.texts(name).stream()).noneMatch(Wildcard::isPattern);
    }
}
