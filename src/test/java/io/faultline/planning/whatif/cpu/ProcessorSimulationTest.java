package io.faultline.planning.whatif.cpu;

import static io.faultline.planning.whatif.cpu.ProcessorQuestionTest.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.console.RealCommandCheck;
import io.faultline.fabric.CpuVendor;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.whatif.WhatIfSandbox;
import io.faultline.planning.whatif.cpu.ProcessorMatrix.Cell;
import io.faultline.processor.CpuCompatibility;
import io.faultline.testing.Scripted;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the answers with migrations in the simulator, on the blueprint of **Try it in the simulator**.
@NullMarked
class ProcessorSimulationTest {

    private static final List<String> GENERATIONS = Stream.of(CpuVendor.values())
            .flatMap(vendor -> CpuCompatibility.generations(vendor).stream())
            .toList();

    static LongStream seeds() {
        return LongStream.range(0, Sweep.EXHAUSTIVE ? 240 : 24);
    }

    private static String blueprint(ProcessorAnswer answer) {
        return answer.sandbox().orElseThrow().blueprint();
    }

    private static String move(int from, int to) {
        return ProcessorSandbox.moveCommand(true, from, to);
    }

    /// The first 24 seeds cover every combination of version, cluster and mode.
    @ParameterizedTest
    @MethodSource("seeds")
    void everyCellAgreesWithAMigration(long seed) {
        var random = new SplittableRandom(seed);
        String processors = random.ints(1 + random.nextInt(4), 0, GENERATIONS.size())
                .mapToObj(GENERATIONS::get)
                .collect(Collectors.joining(";"));
        String options = "windows=" + List.of(WindowsVersion.values()).get((int) (seed / 4 % 6)) + "&hosts="
                + (seed % 2 == 0 ? "cluster" : "separate") + "&mode=" + (seed % 4 < 2 ? "off" : "on");
        ProcessorAnswer answer = answer(processors, options);
        List<HostProcessor> hosts = answer.matrix().processors();

        for (Cell cell : answer.matrix().cells()) {
            // The diagonal needs a second host with that processor, which only the sandbox of one processor has.
            boolean diagonal = cell.from().equals(cell.to());
            String blueprint = blueprint(diagonal ? answer(cell.from().label(), options) : answer);
            int from = diagonal ? 0 : hosts.indexOf(cell.from());
            int to = diagonal ? 1 : hosts.indexOf(cell.to());
            Scripted end = Scripted.of(
                    blueprint, ProcessorSandbox.moveCommand(answer.entered().clustered(), from, to), "settle");

            assertThat(end.vm(ProcessorSandbox.vm(from)).owner().name())
                    .as("%s: %s %s", options, cell, end.run().refusals())
                    .isEqualTo(ProcessorSandbox.host(cell.outcome().isLive() ? to : from));
            if (!cell.outcome().isLive()) {
                end.wasRefused("ProcessorNotCompatible");
            }
        }
    }

    @Test
    void aVmThatWasNeverShutDownReturnsToTheOlderHost() {
        Scripted end =
                Scripted.of(blueprint(answer("Gold 6130;Gold 6430", "")), move(0, 1), "settle", move(0, 0), "settle");

        assertThat(end.run().refusals()).isEmpty();
        assertThat(end.vm("VM01").owner().name()).isEqualTo("HV01");
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows=2025", "windows=2019"})
    void theRecommendedCommandsOpenTheWayBack(String options) {
        ProcessorAnswer answer = answer("Gold 6430;Gold 6130", options);
        Scripted end = run(answer, answer.actions().steps().getFirst(), move(0, 1), "settle");

        assertThat(end.run().refusals()).isEmpty();
        assertThat(end.vm("VM01").owner().name()).isEqualTo("HV02");
    }

    @Test
    void theOtherCommandsRun() {
        ProcessorAnswer answer = answer("Gold 6430;Gold 6130", "mode=on");

        assertThat(answer.actions().steps())
                .hasSize(2)
                .allSatisfy(
                        step -> assertThat(run(answer, step).run().refusals()).isEmpty());
    }

    @Test
    void theSandboxSaysWhichGenerationStandsIn() {
        WhatIfSandbox sandbox = answer("i7-8700;Gold 6130", "").sandbox().orElseThrow();

        assertThat(sandbox.note()).contains("HV01 (i7-8700)", "i7-8700 as Ice Lake");
        assertThat(Scripted.of(sandbox.blueprint()).up()).isTrue();
    }

    private static Scripted run(ProcessorAnswer answer, ProcessorActions.Step step, String... then) {
        assertThat(RealCommandCheck.problems(step.powerShell(), false)).isEmpty();
        return Scripted.of(
                blueprint(answer),
                Stream.concat(Stream.of("mstsc /v:HV01", step.powerShell(), "settle"), Stream.of(then))
                        .toArray(String[]::new));
    }
}
