package io.faultline.ui.lab.wizards;

import io.faultline.console.Reply;
import io.faultline.console.Shell;
import io.faultline.console.ShellError;
import io.faultline.fabric.command.TaskCommand.RegisterTask;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.task.ScheduledTask;
import io.faultline.kernel.SimTime;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import io.faultline.ui.lab.words.ScriptWords;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Saves console commands as a scheduled task that runs on demand, daily or on an event.
public final class NewScriptWizard {
    /// The most useful triggers. `-OnEvent` accepts every other event too.
    static final List<String> EVENTS = List.of(
            "HostPowerLost",
            "NodeIsolated",
            "NodeDown",
            "RoleFailedOver",
            "QuorumLost",
            "VmPausedCritical",
            "VolumeLost",
            "SiteLineLost",
            "SiteLineReturned",
            "ReplicationSendFailed",
            "ResynchronizationRequired",
            "HostStarted",
            "NodeUp");

    /// Other errors may be gone when the script runs: a VM that is missing now may exist by then.
    private static final Set<ShellError.Kind> PERMANENT_ERRORS =
            Set.of(ShellError.Kind.SYNTAX, ShellError.Kind.COMMAND, ShellError.Kind.NOT_MODELLED);

    private static final FieldSpec<String> NAME =
            FormFields.text("name", "Name").required("Enter a name for the script.");
    private static final FieldSpec<String> COMMANDS = FormFields.multiLine("commands", "Commands")
            .inputHelp("Enter one command per line, as in the console. Start-Sleep 60 waits 1 minute.")
            .required("Enter at least one command.");
    private static final FieldSpec<Trigger> TRIGGER = FormFields.choice(
            "trigger",
            "Trigger",
            List.of(
                    FieldOption.of(
                            Trigger.ON_DEMAND, "On demand", "Runs when you select Run now or run Start-ScheduledTask."),
                    FieldOption.of(Trigger.DAILY, "Daily", "Runs every day at the specified time."),
                    FieldOption.of(Trigger.ON_EVENT, "On an event", "Runs as soon as the event occurs.")));
    private static final FieldSpec<LocalTime> TIME = FormFields.time("time", "Time")
            .withDefault(LocalTime.of(18, 30))
            .visibleWhen(values -> values.get(TRIGGER) == Trigger.DAILY);
    private static final FieldSpec<String> EVENT = FormFields.dropDown(
                    "event", "Event", FieldOption.all(EVENTS, ScriptWords::event))
            .halfWidth()
            .visibleWhen(values -> values.get(TRIGGER) == Trigger.ON_EVENT);
    private static final FieldSpec<String> SUBJECT = FormFields.text("subject", "Limit to")
            .optional()
            .inputHelp("Optional. The name of a host, VM or volume.")
            .halfWidth()
            .visibleWhen(values -> values.isVisible(EVENT));

    private enum Trigger {
        ON_DEMAND,
        DAILY,
        ON_EVENT
    }

    private NewScriptWizard() {}

    public static CommandWizard of(FabricState state, SimTime now) {
        var tasks = state.maintenance().tasks();
        int number = 1;
        while (tasks.task("Script" + number).isPresent()) {
            number++;
        }
        FormSpec form = FormSpec.of(
                NAME.withDefault("Script" + number)
                        .validate(name -> tasks.task(name).map(_ -> "A script named " + name + " already exists.")),
                COMMANDS.validate(text -> lines(text).stream()
                        .flatMap(line -> permanentError(state, now, line).stream())
                        .findFirst()),
                TRIGGER,
                TIME,
                EVENT,
                SUBJECT);
        return CommandWizard.of("New script", "Save", form, values -> List.of(new RegisterTask(task(values))));
    }

    private static ScheduledTask task(FormValues values) {
        return new ScheduledTask(
                values.get(NAME),
                lines(values.get(COMMANDS)),
                values.isVisible(TIME) ? values.get(TIME) : null,
                values.isVisible(EVENT) ? values.get(EVENT) : "",
                values.get(SUBJECT),
                SimTime.ZERO);
    }

    private static List<String> lines(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    private static Optional<String> permanentError(FabricState state, SimTime now, String line) {
        return ScheduledTask.sleep(line).isEmpty()
                        && Shell.preview(state, now, line) instanceof Reply.Failed(ShellError error)
                        && PERMANENT_ERRORS.contains(error.kind())
                ? Optional.of((error.text() + " " + error.maybe()).strip())
                : Optional.empty();
    }
}
