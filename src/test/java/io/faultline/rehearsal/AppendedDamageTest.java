package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.console.Shell;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.grading.HealthResult;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Sentence;
import io.faultline.lab.reader.LabLibrary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Each damage that is typed after the reference solution of a lab costs points.
@NullMarked
@Tag("long")
class AppendedDamageTest {
    private static final LabLibrary LABS = LabLibrary.shipped();

    @TestFactory
    Stream<DynamicTest> eachDamageCostsPoints() {
        List<DynamicTest> tests = new ArrayList<>();
        for (String id : LABS.ids()) {
            Lab lab = LABS.lab(id);
            if (lab.hasFabric()) {
                LabSolution golden = LabSolution.read(LABS.folder(id), "golden.yaml", lab);
                Supplier<LabRun> solved = () -> LabRun.of(Play.of(lab, 1, Mode.ASSISTED), golden, _ -> {});
                LabRun reference = solved.get();
                assertThat(Damage.submit(reference)).as(id).isEmpty();
                Damage.applicableTo(reference.stage().state()).stream()
                        .filter(damage -> isAccepted(reference.stage(), damage))
                        .forEach(damage -> tests.add(
                                DynamicTest.dynamicTest(id + ": " + damage.name(), () -> check(solved.get(), damage))));
            }
        }
        assertThat(tests).hasSizeGreaterThan(500);
        return Sweep.every(11, tests).stream();
    }

    private static boolean isAccepted(Stage stage, Damage damage) {
        var fork = stage.fork(stage.snapshot());
        damage.commands().forEach(fork::submit);
        return fork.history().since(0).stream().noneMatch(entry -> entry.event() instanceof Event.CommandRefused);
    }

    private static void check(LabRun run, Damage damage) {
        int full = run.sheet().score().earned();
        var refusedOnPurpose = List.copyOf(run.refusals()); // a task can ask for a command that fails
        for (Command command : damage.commands()) {
            String line = Shell.print(run.stage().state(), run.now(), command);
            if (!line.contains("-ComputerName") && line.matches("(?s)\\w+-VM.*")) {
                line += " -ComputerName " + ownerOf(run, line);
            }
            run.make(new Move.Typed("", 1, line, Sentence.of(line)));
        }
        assertThat(run.refusals()).isEqualTo(refusedOnPurpose);
        List<String> lost = Damage.submit(run);

        assertThat(run.sheet().health().status()).isEqualTo(HealthResult.Status.CHECKED);
        assertThat(run.sheet().score().earned()).as(damage.toString()).isLessThan(full);
        assertThat(run.sheet().health().deductions()).as("one cause: %s", lost).hasSizeLessThan(2);
    }

    private static String ownerOf(LabRun run, String line) {
        return run.stage().state().vms().reversed().stream()
                .filter(vm -> line.contains(vm.id().title()))
                .findFirst()
                .orElseThrow()
                .owner()
                .name();
    }
}
