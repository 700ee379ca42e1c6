package io.faultline.ui.lab.actions;

import io.faultline.console.CommandText;
import io.faultline.console.Shell;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.lab.wizards.CommandWizard;
import java.util.List;
import java.util.function.Function;

/// One thing that can be done to an object: an entry of its menu, with the cmdlet that it stands for.
public sealed interface Action {
    /// "Live Migration…"; the dots say that something is asked first.
    String words();

    /// The console line, or only its cmdlet if the action asks for the arguments.
    String line();

    /// Why it cannot be done now; empty when it can.
    String unless();

    default boolean isPossible() {
        return unless().isEmpty();
    }

    /// Done at once.
    record Plain(String words, Command command, String unless) implements Action {
        @Override
        public String line() {
            return Shell.print(command);
        }
    }

    /// Done when it was confirmed: somebody loses something by it.
    record Risky(String words, Command command, String unless, Warning warning) implements Action {
        @Override
        public String line() {
            return Shell.print(command);
        }

        public boolean isIncident() {
            return command instanceof Incident;
        }
    }

    /// Opens a wizard, which is built from the state at the time when the action is selected.
    record Wizard(String words, String line, Function<FabricState, CommandWizard> wizard, String unless)
            implements Action {}

    /// Asks where to.
    record Move(String words, VmId vm, MigrationType type, String unless) implements Action {
        @Override
        public String line() {
            return "Move-ClusterVirtualMachineRole -MigrationType " + type;
        }
    }

    /// Asks which node shall coordinate the volume.
    record MoveVolume(String words, VolumeId volume, String unless) implements Action {
        @Override
        public String line() {
            return "Move-ClusterSharedVolume";
        }
    }

    /// Shows where its processors let it go; changes nothing.
    record Processors(VmId vm) implements Action {
        @Override
        public String words() {
            return "Processor Compatibility Matrix…";
        }

        @Override
        public String line() {
            return "Get-VMProcessorMatrix -VMName " + CommandText.quote(vm.title());
        }

        @Override
        public String unless() {
            return "";
        }
    }

    /// Shows the replication health that the host of a VM reports; changes nothing.
    record ViewReplicationHealth(VmId vm, HostId host, String unless) implements Action {
        @Override
        public String words() {
            return "View Replication Health…";
        }

        @Override
        public String line() {
            return "Measure-VMReplication -VMName " + CommandText.quote(vm.title()) + " -ComputerName "
                    + CommandText.quote(host.name());
        }
    }

    /// Asks to which host a VM that is no role shall go.
    record MoveHost(String words, VmId vm, String unless) implements Action {
        @Override
        public String line() {
            return "Move-VM";
        }
    }

    /// Shows from which host a move would be let in at which other; changes nothing.
    record Logons() implements Action {
        @Override
        public String words() {
            return "Migration Authentication Matrix…";
        }

        @Override
        public String line() {
            return "Get-ADComputer -Filter * -Properties msDS-AllowedToDelegateTo";
        }

        @Override
        public String unless() {
            return "";
        }
    }

    /// Asks for console lines, and for what starts them.
    record SaveScript() implements Action {
        @Override
        public String words() {
            return "New Script…";
        }

        @Override
        public String line() {
            return "Register-ScheduledTask";
        }

        @Override
        public String unless() {
            return "";
        }
    }

    /// Asks which of a few values it shall have.
    ///
    /// @param title "Startup priority of SQL01"
    record Choose(String words, String line, String title, List<Value> values, String unless) implements Action {}

    /// A value that can be chosen.
    ///
    /// @param now it has it already
    record Value(String words, String says, Command command, boolean now) {}

    /// What is asked before a risky act.
    ///
    /// @param title  "Cut power to HV02?"
    /// @param text   what the action does, as Windows would warn
    /// @param act    verb with its object, on the button that does it
    /// @param refuse what happens instead, on the button that has the focus
    /// @param forecast what follows from it, which is shown only on request; may be empty
    record Warning(String title, String text, String act, String refuse, String forecast) {

        public Warning(String title, String text, String act, String refuse) {
            this(title, text, act, refuse, "");
        }

        Warning withForecast(String outcome) {
            return new Warning(title, text, act, refuse, outcome);
        }
    }
}
