package io.faultline.console.cmdlet;

import io.faultline.console.ConsoleOptions;
import io.faultline.console.Moment;
import io.faultline.console.budget.Budget;
import io.faultline.console.budget.SizeEstimator;
import io.faultline.console.budget.ValueHolder;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Row;
import io.faultline.eventlog.OperationFailures;
import io.faultline.fabric.command.Command;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What lines with `-AsJob` have begun, as their console remembers it. The objects are live: a script that holds one
/// sees when it is over.
public final class Jobs implements ValueHolder {
    private static final String STATE = "State";
    private static final String RUNNING = "Running";
    private static final String DATA = "HasMoreData";

    private final List<Job> all = new ArrayList<>();
    private int count;

    private static final class Job {
        final Row row;
        final List<Command> begun;
        final Map<String, @Nullable Object> arguments;
        final long started;
        final List<String> errors = new ArrayList<>();
        /// A step gives its commands at its end.
        boolean given;

        Job(Row row, List<Command> begun, Map<String, @Nullable Object> arguments, long started) {
            this.started = started;
            this.arguments = arguments;
            this.row = row;
            this.begun = List.copyOf(begun);
        }

        boolean isRunning() {
            return RUNNING.equals(row.get(STATE));
        }
    }

    /// @param arguments of the cmdlet, which its commands refer to
    public Row begin(String line, List<Command> commands, Map<String, @Nullable Object> arguments, Moment now) {
        String id = Integer.toString(++count);
        Row row = Row.of(Kind.JOB)
                .with("Id", count)
                .with("Name", "Job" + id)
                .with("PSJobTypeName", "BackgroundJob")
                .with(STATE, RUNNING)
                .with(DATA, true)
                .with("Location", "localhost")
                .with("Command", line)
                .known(id);
        Budget.allocate(SizeEstimator.shallow(arguments) + (long) SizeEstimator.ROW_BYTES * commands.size());
        all.add(new Job(row, commands, arguments, OperationFailures.position(commands, now.past())));
        return row;
    }

    /// Returns a list of the same jobs, to which later ones are not added.
    public Jobs copy() {
        var copy = new Jobs();
        copy.all.addAll(all);
        copy.count = count;
        return copy;
    }

    /// The fabric has gone on.
    public void look(Moment moment, ConsoleOptions options) {
        for (Job job : all) {
            Budget.work(job.isRunning() ? 4L * job.begun.size() : 1);
            if (job.isRunning() && job.begun.stream().noneMatch(moment.underWay())) {
                OperationFailures.findAll(job.begun, job.started, moment.past())
                        .forEach(failure ->
                                job.errors.add(options.disclose(failure).text()));
                job.row.with(STATE, job.errors.isEmpty() ? "Completed" : "Failed");
            }
            job.given = true;
        }
    }

    /// The fabric has said no to what the last step told it.
    public void refuse(String error) {
        all.stream().filter(job -> !job.given).forEach(job -> {
            job.row.with(STATE, "Failed");
            job.errors.add(error);
        });
    }

    /// By id or name; all unless said.
    public List<Row> find(List<String> wanted) {
        return chosen(wanted).stream().map(job -> job.row).toList();
    }

    private List<Job> chosen(List<String> wanted) {
        Budget.work(all.size());
        return all.stream()
                .filter(job -> wanted.isEmpty()
                        || wanted.stream()
                                .anyMatch(name ->
                                        name.equals(job.row.handle()) || Clusters.matches(name, job.row.name())))
                .toList();
    }

    /// What the fabric still does for them.
    List<Command> begun(List<String> wanted) {
        return chosen(wanted).stream()
                .filter(Job::isRunning)
                .flatMap(job -> job.begun.stream())
                .toList();
    }

    /// What went wrong in them, told once.
    List<String> errors(List<String> wanted, boolean keeps) {
        List<Job> jobs = chosen(wanted);
        List<String> errors = jobs.stream().flatMap(job -> job.errors.stream()).toList();
        if (!keeps) {
            jobs.forEach(job -> {
                job.errors.clear();
                job.row.with(DATA, false);
            });
        }
        return errors;
    }

    void remove(List<String> wanted) {
        all.removeAll(new LinkedHashSet<>(chosen(wanted)));
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        all.forEach(
                job -> List.of(job.row, job.begun, job.errors, job.arguments).forEach(visitor));
    }
}
