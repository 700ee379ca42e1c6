package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The quick verbs as a shell sees them. Where it matters that each call is a process of its own, it is one.
@Tag("long")
final class SimulateCommandTest {
    private static final String EXAMPLE = "src/test/resources/examples/simulate.yaml";

    @TempDir
    Path folder;

    @Test
    void oneLineAnEventAndTheStateAtTheEnd() {
        Ran answer = Ran.by("simulate", EXAMPLE);
        assertThat(answer.err()).isEmpty();
        assertThat(answer.code()).isZero();
        List<String> lines = answer.out().lines().toList();
        assertThat(lines.getFirst())
                .startsWith("{\"at\":0,\"line\":\"Get-ClusterNode -Cluster CLU1\",\"rows\":[{\"Name\":\"HV01\",");
        assertThat(lines)
                .contains(
                        "{\"at\":0,\"event\":\"LiveMigrationStarted\",\"id\":1,\"vm\":\"SQL01\",\"from\":\"HV01\",\"to\":\"HV03\",\"drain\":false}",
                        "{\"at\":140,\"event\":\"NodeIsolated\",\"node\":\"HV02\",\"unmonitored\":[\"APP01\",\"WEB02\",\"FILE01\"]}");
        assertThat(lines.getLast()).startsWith("{\"at\":425,\"state\":{\"clusters\":[{\"name\":\"CLU1\",\"up\":true,");
    }

    @Test
    void anUnknownProcessorGivesAWarningOnStandardError() throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts.yaml"), "hosts: [{ name: HV01, cpu: Xeon E-2288G }]");
        Path script = Files.writeString(folder.resolve("run.yaml"), "blueprint: hosts.yaml\nscript: [settle]");
        Ran answer = Ran.by("simulate", script.toString());
        assertThat(answer.code()).isZero();
        assertThat(answer.err())
                .startsWith("Warning: " + hosts + ":1: ")
                .contains("'Xeon E-2288G'", "simulated as Intel Ice Lake");
        assertThat(answer.out().lines()).isNotEmpty().allMatch(line -> line.startsWith("{"));
    }

    @Test
    void twoProcessesPrintTheSameBytes() throws Exception {
        assertThat(java(List.of(), "simulate", EXAMPLE, "--seed", "5").out())
                .isEqualTo(java(List.of(), "simulate", EXAMPLE, "--seed=5").out())
                .isNotEmpty();
    }

    @Test
    void manySeedsPrintShares() {
        Ran answer = Ran.by("simulate", EXAMPLE, "--seeds", "1..5");
        assertThat(answer.code()).isZero();
        assertThat(answer.out())
                .startsWith("{\"outcome\":\"CLU1 up; ")
                .contains("\"share\":")
                .contains("\"example\":1");
    }

    @Test
    void untilCutsTheRun() {
        assertThat(Ran.by("simulate", EXAMPLE, "--until", "2m")
                        .out()
                        .lines()
                        .toList()
                        .getLast())
                .startsWith("{\"at\":120,\"state\":");
    }

    /// What it prints here would not fit into the memory that it has.
    @Test
    @Tag("long")
    @Tag("exhaustive")
    void whatIsPrintedIsNotKept() throws Exception {
        String vms = IntStream.range(0, 2_000)
                .mapToObj(i -> "  - { name: VM" + i + ", on: HV01, memory: 64MB, disk: 1GB }\n")
                .collect(Collectors.joining());
        Path large = Files.writeString(
                folder.resolve("large.yaml"),
                "cluster: { nodes: [{ name: HV01, memory: 4TB }, HV02] }\nvms:\n" + vms + "script:\n"
                        + "  - Get-VM -ComputerName HV01\n".repeat(2)
                        + "  - \"[pscustomobject]@{ Text = 'x' * 90000 }\"\n".repeat(700));
        Ran answer = java(List.of("-Xmx48m", "-XX:+UseSerialGC"), "simulate", large.toString());
        assertThat(answer.err().lines().filter(line -> !line.startsWith("Progress: ")))
                .containsExactly(
                        "Warning: " + large.toString().replace('\\', '/')
                                + ":1027: The host HV01 has 2,000 running VMs; Hyper-V supports 1,024 per host.",
                        "Move VM1024 and the VMs after it to another host, or give them 'state: off'.");
        assertThat(answer.out().lines()).hasSize(703);
        assertThat(answer.out().length()).isGreaterThan(48 << 20);
    }

    @Test
    void aMistakeInTheFileIsToldWithItsLineAndCodeTwo() throws Exception {
        Path bad = Files.writeString(
                folder.resolve("bad.yaml"),
                "blueprint: four-nodes-san\nscript:\n  - Get-ClusterNode\n  - Start-VM SQL1\n");
        Ran answer = Ran.by("simulate", bad.toString());
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.out()).isEmpty();
        assertThat(answer.err())
                .contains("bad.yaml:4: ")
                .contains("SQL1")
                .contains("\nDid you mean SQL01?")
                .doesNotContain("\tat ");
    }

    @Test
    void aFileThatIsNotThereAndAnOptionThatIsNotOneEndWithCodeTwo() throws Exception {
        Ran missing = java(List.of(), "simulate", "nothing.yaml");
        assertThat(missing.code()).isEqualTo(2);
        assertThat(missing.err()).contains("The file 'nothing.yaml' was not found.\nCheck ");
        Ran seeds = Ran.by("simulate", EXAMPLE, "--seeds", "1-5");
        assertThat(seeds.code()).isEqualTo(2);
        assertThat(seeds.err())
                .contains("'1-5' is not a range of seeds.")
                .contains("Use a range such as --seeds 1..200.");
    }

    @Test
    void adviceIsPrintedAsJson() {
        Ran answer = Ran.by("advise", "src/test/resources/examples/advise.yaml");
        assertThat(answer.err()).isEmpty();
        assertThat(answer.code()).isZero();
        assertThat(answer.out())
                .startsWith("{\"format\":\"faultline/advice/1\"")
                .contains("\"title\":\"Failover Clustering\"");
    }

    @Test
    void aMistakeInAScenarioIsToldWithItsLine() throws Exception {
        Path bad = Files.writeString(folder.resolve("bad.yaml"), "format: faultline/scenario/1\nneed: {}\n");
        Ran answer = Ran.by("advise", bad.toString());
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("bad.yaml:2: The key 'need' is not known.\nDid you mean needs?");
    }

    @Test
    void twoThousandWorkloadsWithDifferentRposGetAdviceAndFifteenThousandAreRefused() throws IOException {
        Ran answer = Ran.by("advise", workloads(2_000).toString());
        assertThat(answer.code()).isZero();
        assertThat(answer.out()).contains("\"w0\"", "\"w1999\"");

        Ran refused = Ran.by("advise", workloads(15_000).toString());
        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err()).contains("The file has more than 50000 values.\nSplit the file");
    }

    private Path workloads(int count) throws IOException {
        return Files.writeString(
                folder.resolve("workloads.yaml"),
                IntStream.range(0, count)
                        .mapToObj(i -> "- { name: w" + i + ", needs: { siteDisaster: { rpo: " + (30 + i) + "s } } }\n")
                        .collect(Collectors.joining("", "format: faultline/scenario/1\nneeds: {}\nworkloads:\n", "")));
    }

    private Ran java(List<String> flags, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(1, flags);
        command.addAll(List.of(arguments));
        Path out = Files.createTempFile(folder, "out", ".txt");
        Path err = Files.createTempFile(folder, "err", ".txt");
        int code = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start()
                .waitFor();
        return new Ran(code, Files.readString(out), Files.readString(err));
    }
}
