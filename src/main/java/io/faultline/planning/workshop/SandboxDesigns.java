package io.faultline.planning.workshop;

import io.faultline.account.access.ForSignedIn;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Workload;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.stereotype.Service;

/// Remembers the design that a sandbox was opened from.
@Service
public class SandboxDesigns {
    /// What a sandbox keeps of its design.
    ///
    /// @param requirements the targets, workloads, policy and exceptions, without hardware or prices
    /// @param address leads back to the design, relative to the server's root
    public record Origin(Scenario requirements, String address) {
        /// Takes the targets from a design, and the policy from the scenario as it was given, without the server's.
        public static Origin of(InfrastructureDesign design, Scenario given, String cluster, String address) {
            Scenario planned = design.scenario();
            List<Workload> workloads = planned.workloads().stream()
                    .map(workload -> new Workload(
                            workload.name(),
                            workload.kind(),
                            workload.demands(),
                            Answer.unknown(),
                            Answer.unknown(),
                            Answer.unknown(),
                            workload.applicationReplication(),
                            design.vms().stream()
                                    .filter(vm -> design.group(vm).name().equals(workload.name()))
                                    .map(DesignVm::name)
                                    .toList()))
                    .filter(workload -> !workload.match().isEmpty())
                    .toList();
            Holdings have = planned.have()
                    .only(field -> field.equals(ScenarioField.DECISION) || field.equals(ScenarioField.FAILOVER_TIME));
            return new Origin(
                    new Scenario("", planned.demands(), have, List.of())
                            .withWorkloads(workloads)
                            .withPolicy(given.policy())
                            .withExemptions(given.forCluster(cluster).exemptions()),
                    address);
        }
    }

    private final JdbcClient sql;
    private final Workbench workbench;

    SandboxDesigns(JdbcClient sql, Workbench workbench) {
        this.sql = sql;
        this.workbench = workbench;
    }

    /// Stores the origin of a sandbox that the caller has just opened.
    @ForSignedIn
    public void save(AttemptId sandbox, Origin origin) {
        if (!workbench.canRetry(sandbox)) {
            throw new AccessDeniedException("The sandbox was not found, or it is not yours.");
        }
        sql.sql("insert into sandbox_design (attempt_id, scenario, address) values (?, ?, ?)")
                .params(sandbox.value(), ScenarioText.of(origin.requirements()), origin.address())
                .update();
    }

    /// Returns the origin of a sandbox or of any of its tries.
    @ForSignedIn
    public Optional<Origin> find(AttemptId sandbox) {
        return sql.sql("select scenario, address from sandbox_design where attempt_id = ?")
                .param(workbench.storedTries(sandbox).first().value())
                .query((row, _) ->
                        new Origin(Scenario.of("the design", row.getString("scenario")), row.getString("address")))
                .optional();
    }
}
