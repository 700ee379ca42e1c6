package io.faultline.ui.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.Draw;
import io.faultline.ui.fabric.view.ClockView;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.MigrationChartView;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.fabric.view.VmView;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ViewDiffTest {

    @Test
    void aDiffAppliedToTheOldViewGivesTheNew() {
        for (int seed = 0; seed < 2_000; seed++) {
            Tree before = tree(new Draw(2 * seed), 3);
            Tree after = tree(new Draw(2 * seed + 1), 3);
            assertThat(ViewDiff.apply(ViewJson.of(before), ViewDiff.between(before, after)))
                    .as("seed %d", seed)
                    .isEqualTo(ViewJson.of(after));
        }
    }

    @Test
    void aViewDiffersFromItselfByNothing() {
        for (int seed = 0; seed < 500; seed++) {
            assertThat(ViewDiff.between(tree(new Draw(seed), 3), tree(new Draw(seed), 3)))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void aTickOfTheClockCostsOneNumber() {
        assertThat(ViewDiff.between(map(1), map(2)).toString()).isEqualTo("{\"clock\":{\"at\":2}}");
    }

    @Test
    void aVmThatMovesIsOneFieldOfOneVm() {
        MapView before = map(1);
        var vms = new TreeMap<>(before.vms());
        vms.put("SQL01", new VmView(0, StateView.of(Mark.RUNNING, "Running"), null, "HV03", "16 GB", null, null));
        MapView after = new MapView(
                before.clock(),
                "CLU1",
                null,
                null,
                null,
                before.networks(),
                before.hosts(),
                vms,
                null,
                before.volumes(),
                before.migrations(),
                null,
                null,
                null,
                null,
                null);
        assertThat(ViewDiff.between(before, after).toString()).isEqualTo("{\"vms\":{\"SQL01\":{\"host\":\"HV03\"}}}");
    }

    @Test
    void jsonLeavesOutWhatIsNotThereAndWritesEnumsSmall() {
        assertThat(ViewJson.of(map(7)).toString())
                .isEqualTo(
                        "{\"clock\":{\"at\":7,\"pace\":10,\"origin\":36000000000},\"title\":\"CLU1\",\"networks\":{},"
                                + "\"hosts\":{},\"vms\":{\"SQL01\":{\"order\":0,\"belief\":{\"mark\":\"running\",\"word\":\"Running\","
                                + "\"cut\":false},\"host\":\"HV01\",\"memory\":\"16 GB\"}},\"volumes\":{},\"migrations\":{}}");
    }

    @Test
    void aSampleOfTheChartTravelsAsThreeNumbers() {
        var chart = new MigrationChartView(
                "SQL01", "HV01", "HV03", "500 MB/s", List.of(), List.of(new MigrationChartView.Sample(1, 16, 500)), "");
        assertThat(ViewJson.of(chart).get("samples").toString()).isEqualTo("[[1.0,16.0,500.0]]");
    }

    private static MapView map(long at) {
        var vms = new TreeMap<String, VmView>();
        vms.put("SQL01", new VmView(0, StateView.of(Mark.RUNNING, "Running"), null, "HV01", "16 GB", null, null));
        return new MapView(
                new ClockView(at, 10, 36_000_000_000L),
                "CLU1",
                null,
                null,
                null,
                new TreeMap<>(),
                new TreeMap<>(),
                vms,
                null,
                new TreeMap<>(),
                new TreeMap<>(),
                null,
                null,
                null,
                null,
                null);
    }

    /// A view with all that views are made of; parts of it may be missing.
    record Tree(
            int number,
            @Nullable String text,
            @Nullable Mark mark,
            List<Integer> list,
            SortedMap<String, Tree> children,
            SortedMap<Long, Boolean> flags,
            @Nullable Tree only) {}

    /// Few names and values, so that two trees meet often.
    private static Tree tree(Draw draw, int depth) {
        var children = new TreeMap<String, Tree>();
        for (int left = depth == 0 ? 0 : draw.below(4); left > 0; left--) {
            children.put(draw.of(List.of("a", "b", "HV01")), tree(draw, depth - 1));
        }
        var flags = new TreeMap<Long, Boolean>();
        for (int left = draw.below(3); left > 0; left--) {
            flags.put((long) draw.below(3), draw.below(2) == 0);
        }
        return new Tree(
                draw.below(3),
                draw.below(3) == 0 ? null : draw.of(List.of("x", "y")),
                draw.below(3) == 0 ? null : draw.of(List.of(Mark.UP, Mark.DOWN)),
                draw.below(2) == 0 ? List.of() : List.of(draw.below(2)),
                children,
                flags,
                depth == 0 || draw.below(2) == 0 ? null : tree(draw, depth - 1));
    }
}
