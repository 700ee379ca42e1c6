package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.blueprint.Blueprint;
import io.faultline.ui.fabric.view.HostDrivesView;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.PoolVolumeView;
import io.faultline.workbench.ScriptedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class PoolDrawingTest {
    @Test
    void withAsManyHostsAsCopiesEachHostHasOne() {
        ScriptedRun run = play(3, "three-way mirror", List.of());
        assertThat(parts(run)).containsExactly("Copy 1: complete", "Copy 2: complete", "Copy 3: complete");
        assertThat(volume(run).status().word()).isEqualTo("Online, with 3 copies of all data");

        run.execute("Invoke-Fault -PowerLoss HV02");
        run.advance(Duration.ofMinutes(10), _ -> false);
        assertThat(parts(run)).containsExactly("Copy 1: complete", "Copy 2: offline", "Copy 3: complete");
        assertThat(volume(run).status().word()).isEqualTo("Online, with 2 of 3 complete copies");
    }

    @Test
    void aFailedDriveShowsItsRepairUntilTheCopyIsComplete() {
        ScriptedRun run = play(3, "three-way mirror", List.of("Invoke-Fault -Drive HV03-2"));
        HostDrivesView host = Objects.requireNonNull(
                Objects.requireNonNull(PoolDrawing.drives(run.view())).get("HV03"));
        assertThat(host.slots()).map(slot -> slot.state().mark()).containsExactly(Mark.UP, Mark.DOWN, Mark.UP, Mark.UP);
        assertThat(parts(run).getLast()).matches("Copy 3: repairing, \\d\\d?%");

        run.advance(Duration.ofHours(12), _ -> false);
        assertThat(parts(run).getLast()).isEqualTo("Copy 3: complete");
    }

    @Test
    void withMoreHostsOrWithParityEachHostHasAShare() {
        assertThat(parts(play(4, "three-way mirror", List.of()))).containsOnly("Part of the data: complete");
        assertThat(parts(play(4, "dual parity", List.of()))).containsOnly("Part of the data: complete");
    }

    @Test
    void anOpenPredictionHidesTheTolerance() {
        var state = play(3, "three-way mirror", List.of()).view().state();

        assertThat(Objects.requireNonNull(PoolVolumeViews.of(state, false)).values())
                .singleElement()
                .satisfies(volume -> assertThat(volume.tolerance()).isNull());
    }

    /// The oracle is the simulator, in which the servers then really fail.
    @ParameterizedTest
    @CsvSource({"2, two-way mirror", "3, two-way mirror", "3, three-way mirror", "4, three-way mirror", "4, dual parity"
    })
    void theToleranceIsWhatHappens(int hosts, String resiliency) {
        var random = new Random(hosts + resiliency.length());
        for (int i = 0; i < Sweep.of(3, 20); i++) {
            List<String> up = new ArrayList<>(
                    IntStream.rangeClosed(1, hosts).mapToObj(n -> "HV0" + n).toList());
            List<String> faults = new ArrayList<>();
            if (random.nextBoolean()) {
                faults.add("Invoke-Fault -Drive " + up.get(random.nextInt(hosts)) + "-1");
            }
            if (random.nextBoolean()) {
                faults.add("Invoke-Fault -PowerLoss " + up.remove(random.nextInt(hosts)));
            }
            String said = volume(play(hosts, resiliency, faults)).tolerance();
            if (said == null) {
                continue; // it is offline already
            }
            boolean one = up.stream().allMatch(host -> survives(hosts, resiliency, faults, host));
            List<Boolean> pairs = up.stream()
                    .filter(_ -> one)
                    .flatMap(host -> up.stream()
                            .filter(other -> other.compareTo(host) > 0)
                            .map(other -> survives(hosts, resiliency, faults, host + ", " + other)))
                    .toList();
            String survived = !pairs.contains(true)
                    ? "Survives 1 .* but not 2"
                    : pairs.contains(false) ? "Survives 1 .* in some cases" : "Survives 2 .*";

            assertThat(said).as("%s", faults).matches(one ? survived : "(Goes|Can go) offline .*");
        }
    }

    private static boolean survives(int hosts, String resiliency, List<String> faults, String further) {
        List<String> all = Stream.concat(faults.stream(), Stream.of("Invoke-Fault -PowerLoss " + further))
                .toList();
        return volume(play(hosts, resiliency, all)).status().mark() != Mark.DOWN;
    }

    private static ScriptedRun play(int hosts, String resiliency, List<String> faults) {
        var run = new ScriptedRun(Blueprint.read("pool.yaml", """
                title: Pool
                windows: 2025
                networks: [{ name: LAN, subnet: 10.0.1.0/24, role: both, speed: 10Gbit/s }]
                defaults: { host: { drives: 4 } }
                cluster:
                  name: CLU1
                  witness: { kind: cloud, name: witness }
                  nodes: NODES
                  storageSpacesDirect: { volumes: [{ name: Data, size: 4TB, resiliency: RESILIENCY }] }
                vms: [{ name: APP01, on: HV01, volume: Data }]
                """.replace(
                        "NODES",
                        IntStream.rangeClosed(1, hosts)
                                .mapToObj(n -> "HV0" + n)
                                .toList()
                                .toString())
                .replace("RESILIENCY", resiliency)));
        for (String fault : faults) {
            run.execute(fault);
            run.advance(Duration.ofMinutes(5), _ -> false);
        }
        return run;
    }

    private static List<String> parts(ScriptedRun run) {
        return Objects.requireNonNull(PoolDrawing.drives(run.view())).values().stream()
                .map(host -> Objects.requireNonNull(host.data()).word())
                .toList();
    }

    private static PoolVolumeView volume(ScriptedRun run) {
        var volumes = Objects.requireNonNull(PoolVolumeViews.of(run.view().state(), true));
        return Objects.requireNonNull(volumes.get("Data"));
    }
}
