package io.faultline.console.cmdlet.recovery;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Moments;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.replica.RecoveryJob;
import io.faultline.fabric.replica.RecoveryState;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The job objects that Site Recovery cmdlets return and accept. As in Azure, each is a snapshot.
final class RecoveryJobObjects {
    static final String JOB = "Job";
    static final String COMPLETED = "Completed";

    private RecoveryJobObjects() {}

    static Parameter parameter() {
        return Parameter.expression(JOB, "Specifies a job object that a Site Recovery cmdlet returned.")
                .called("InputObject")
                .piped(Kind.RECOVERY_JOB);
    }

    /// Returns the action with the jobs that it starts as its output.
    static Body.Action starting(Body.Action action) {
        return Body.returning(
                action,
                (before, after, _) -> Listing.of(jobs(after).stream()
                        .skip(jobs(before).size())
                        .filter(job -> JobCmdlets.plans(before).stream().anyMatch(job.plan()::equalsIgnoreCase))
                        .map(job -> RecoveryRows.row(after, job))
                        .toList()));
    }

    /// Returns an action that resumes or stops a job and writes the job if that changed it.
    static Body.Action controlling(Function<Integer, Command> command) {
        return Body.returning(
                call -> List.of(command.apply(id(call))),
                (before, after, _) -> Listing.of(jobs(after).stream()
                        .filter(job -> job.id() == id(before) && !jobs(before).contains(job))
                        .map(job -> RecoveryRows.row(after, job))
                        .toList()));
    }

    /// Returns finished jobs for an operation that takes no simulated time. They are not stored and have no ID.
    static Listing completed(Call call, String type, Stream<String> plans) {
        return Listing.of(plans.map(plan -> Row.of(Kind.RECOVERY_JOB)
                        .with("Id", null)
                        .with("Name", type)
                        .with("JobType", type)
                        .with("TargetObjectName", plan)
                        .with("State", RecoveryState.SUCCEEDED)
                        .with("StateDescription", COMPLETED)
                        .with("StartTime", Moments.dateTime(call, call.now()))
                        .with("EndTime", Moments.dateTime(call, call.now()))
                        .with("Duration", Duration.ZERO))
                .toList());
    }

    /// Returns the current state of the job that `-Job` specifies.
    static Row refresh(Call call) {
        return argument(call) instanceof Row row && row.kind() == Kind.RECOVERY_JOB && row.get("Id") == null
                ? row
                : RecoveryRows.row(call, jobs(call).get(id(call) - 1));
    }

    private static int id(Call call) {
        if (call.has("Id") == call.has(JOB)) {
            throw call.oneSet();
        }
        return call.number("Id").map(Number::intValue).orElseGet(() -> {
            String handle = Cells.text(argument(call));
            return jobs(call).stream()
                    .map(RecoveryJob::id)
                    .filter(id -> id.toString().equals(handle))
                    .findFirst()
                    .orElseThrow(() -> call.fails(
                            ShellError.Kind.STATE,
                            "ObjectNotFound",
                            "JobNotFound",
                            "The job '" + handle + "' was not found. This simulator stores only failover jobs.",
                            "Run Get-AzRecoveryServicesAsrJob to list them."));
        });
    }

    private static @Nullable Object argument(Call call) {
        List<@Nullable Object> values = Objects.list(call.value(JOB));
        return values.size() == 1 ? values.getFirst() : call.value(JOB);
    }

    private static List<RecoveryJob> jobs(Call call) {
        return call.state().replicas().recovery().jobs();
    }
}
