package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Scenario;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.ReplicationCommand;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import io.faultline.planning.simulation.RandomScenarios;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every procedure can be repeated, and fails safely if one VM refuses to stop or has no replica.
@NullMarked
@Tag("long")
class RunbookRepeatTest {

    private static final String SHUT_DOWN = "Hyper-V\\Stop-VM -VM $vm";

    static Stream<Named<RunbookPlan>> plans() {
        Stream<Named<RunbookPlan>> examples = Sweep.every(2, List.of(ExampleRunbook.values())).stream()
                .map(example -> Named.of(example.name(), RunbookOperator.plan(example.scenario())));
        Stream<Named<RunbookPlan>> seeded = LongStream.rangeClosed(1, Sweep.of(1, 12))
                .boxed()
                .flatMap(seed -> Stream.of(
                                Scenario.of("test.yaml", RandomScenarios.small(seed)), TwoSiteScenarios.random(seed))
                        .flatMap(scenario -> SharedAssessments.of(scenario).designs().stream()
                                .filter(design -> design.state().compareTo(VerdictState.UNKNOWN) < 0)
                                .map(design -> Named.of(
                                        "seed " + seed + ": " + design.title(), RunbookPlan.of(scenario, design)))));
        return Stream.concat(examples, seeded);
    }

    @ParameterizedTest
    @MethodSource("plans")
    void everyProcedureIsRepeatableAndFailsSafely(RunbookPlan plan) {
        var operator = new RunbookOperator(plan);
        var softly = new SoftAssertions();
        RunbookOperator withoutReplica = operator.fork();
        Optional<String> unprotected = Optional.empty();
        for (ProcedurePlan procedure : plan.procedures()) {
            String title = procedure.title();
            RunbookOperator before = operator.fork();
            assertThat(operator.follow(procedure)).as(title).isEmpty();
            List<String> running = operator.running();

            RunbookOperator repeated = before.fork();
            softly.assertThat(repeated.follow(procedure, true, 2))
                    .as("%s, each step twice", title)
                    .isEmpty();
            softly.assertThat(repeated.follow(procedure, false, 1))
                    .as("%s, again", title)
                    .isEmpty();
            softly.assertThat(repeated.running())
                    .as(title)
                    .doesNotHaveDuplicates()
                    .hasSameElementsAs(running);

            victim(procedure, Pattern.quote(SHUT_DOWN) + "(?! -TurnOff)").ifPresent(vm -> {
                RunbookOperator refused = before.fork().refusing(SHUT_DOWN, vm);
                softly.assertThat(refused.follow(procedure).toString())
                        .as(title)
                        .contains("Failed for: " + vm + " (Refused.)");
                softly.assertThat(refused.running())
                        .as("%s, refused", title)
                        .containsExactlyInAnyOrderElementsOf(before.running());
                assertThat(refused.run("Start-Sleep 600")).isEmpty();
                softly.assertThat(
                                refused.editing(script -> script).follow(procedure, procedure.kind() == Kind.SETUP, 1))
                        .as("%s, resumed", title)
                        .isEmpty();
            });

            // The procedures that follow a failover inherit its VM without a replica.
            if (before.state().vms().stream()
                    .noneMatch(vm ->
                            RunbookContext.hasReplication(before.state(), vm, found -> found.failover() != null))) {
                withoutReplica = before.fork();
                unprotected = procedure.kind() == Kind.SETUP
                        ? Optional.empty()
                        : victim(procedure, "Replication|ProtectedItem");
                if (unprotected.isPresent()) {
                    removeReplica(withoutReplica, unprotected.get());
                }
            }
            if (unprotected.isPresent()
                    && procedure.steps().stream()
                            .anyMatch(step -> !step.script().isEmpty())) {
                String vm = unprotected.get();
                softly.assertThat(withoutReplica.follow(procedure))
                        .as("%s, no replica", title)
                        .isNotEmpty()
                        .allMatch(failure -> failure.contains("Failed for: " + vm + " (") && !failure.contains("); "));
                softly.assertThat(withoutReplica.running())
                        .as("%s, no replica", title)
                        .doesNotHaveDuplicates()
                        .containsAll(running.stream()
                                .filter(name -> !name.equals(vm))
                                .toList());
            }
        }
        softly.assertAll();
    }

    /// Returns a VM from the middle of the first loop that matches a pattern.
    private static Optional<String> victim(ProcedurePlan procedure, String pattern) {
        return procedure.steps().stream()
                .flatMap(step -> step.text().loops().stream())
                .filter(loop -> Pattern.compile(pattern)
                        .matcher(PowerShellText.qualify(loop.text("$names")))
                        .find())
                .findFirst()
                .map(loop -> loop.batch().vms())
                .filter(vms -> !vms.isEmpty())
                .map(vms -> vms.get(vms.size() / 2).id().title());
    }

    /// Ends the replication of a VM, and deletes its replica unless that is a clustered role.
    private static void removeReplica(RunbookOperator operator, String name) {
        for (Vm copy : operator.state().vmsCalled(name).toList()) {
            operator.submit(new ReplicationCommand.RemoveReplication(copy.id()));
            if (!copy.isRunning() && !copy.isClustered()) {
                operator.submit(new HardwareCommand.RemoveVm(copy.id()));
            }
        }
    }
}
