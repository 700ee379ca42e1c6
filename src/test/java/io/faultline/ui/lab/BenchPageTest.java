package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import io.faultline.lab.Step;
import io.faultline.ui.lab.inspector.WhyTab;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.Seat;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@ViewPackages(classes = BenchPageTest.class)
class BenchPageTest extends BrowserlessTest {
    @Test
    void aReportIsShownUntilTheNextCommandAndThenWithItsVm() {
        try (Seat seat = Seat.unguided("patch-a-host-without-downtime")) {
            OpenBench bench = open(seat, "logical");
            assertThat(isShown(bench, "inspector")).isFalse();
            var _ = seat.attempt().answer("stand-still", "blink");
            bench.type("Move-ClusterVirtualMachineRole SQL01 HV02");
            seat.pass(Duration.ofMinutes(3));
            assertThat(isShown(bench, "migration")).isTrue();
            assertThat(isShown(bench, "quorum")).isFalse();

            bench.type("Invoke-Fault -PowerLoss HV04");
            seat.pass(Duration.ofSeconds(1));
            assertThat(isShown(bench, "inspector")).isFalse();

            bench.select(Optional.of(Things.vm("SQL01")));
            assertThat(isShown(bench, "migration")).isTrue();
            assertThat(isShown(bench, "thing")).isTrue();

            bench.turned(seat.attempt().lab().orElseThrow().steps().get(1));
            assertThat(isShown(bench, "inspector")).isFalse();
        }
    }

    @Test
    void tabsOpenOnRequestWithAllThatHappenedBeforeAndCloseAtTheNextStep() {
        try (Seat seat = Seat.unguided("patch-a-host-without-downtime")) {
            OpenBench bench = open(seat, "logical");
            bench.type("Invoke-Fault -PowerLoss HV04");
            seat.pass(Duration.ofSeconds(1));
            assertThat(List.of("why-tab", "event-tab", "lanes-pane")).noneMatch(name -> isShown(bench, name));

            bench.openPanel(Step.Panel.WHY);
            assertThat(text(bench, "why-tab")).contains("HV04 lost power");

            bench.openPanel(Step.Panel.TIMELINE);
            assertThat(isShown(bench, "lanes-pane")).isTrue();
            assertThat(isShown(bench, "why-tab")).isFalse();

            bench.turned(seat.attempt().lab().orElseThrow().steps().get(1));
            assertThat(isShown(bench, "lanes-pane")).isFalse();
        }
    }

    @Test
    void anOpenTabClosesWhenItIsWithheld() {
        try (Seat seat = Seat.unguided("patch-a-host-without-downtime")) {
            OpenBench bench = open(seat, "logical");
            Glance glance = bench.last().orElseThrow();
            boolean[] offered = {true};
            var panels = new LabPanels();
            panels.tab(Step.Panel.WHY, "Why", _ -> offered[0], () -> new WhyTab(bench, LocalTime.NOON, _ -> true));
            panels.show(glance);

            assertThat(panels.open(Step.Panel.WHY)).isPresent();

            assertThat(isShown(panels, "why-tab")).isTrue();

            offered[0] = false;
            panels.show(glance);
            assertThat(isShown(panels, "why-tab")).isFalse();
            assertThat(panels.open(Step.Panel.WHY)).isEmpty();
        }
    }

    @Test
    void quorumAppearsOnRequestAndWhenItIsLost() {
        try (Seat seat = Seat.unguided("patch-a-host-without-downtime")) {
            OpenBench bench = open(seat, "logical");
            bench.openPanel(Step.Panel.QUORUM);
            assertThat(isShown(bench, "quorum")).isTrue();

            bench.turned(seat.attempt().lab().orElseThrow().steps().getFirst());
            assertThat(isShown(bench, "inspector")).isFalse();

            bench.type("Invoke-Fault -PowerLoss HV01, HV02, HV04");
            seat.pass(Duration.ofMinutes(1));
            assertThat(isShown(bench, "quorum")).isTrue();
        }
    }

    @Test
    void aViewIsSelectedByNameIfTheEnvironmentHasIt() {
        try (Seat seat = Seat.unguided("patch-a-host-without-downtime")) {
            OpenBench bench = open(seat, "list");
            assertThat(part(bench, "list-twin").isVisible()).isTrue();
            bench.map().selectView("storage");
            assertThat(part(bench, "list-twin").isVisible()).isTrue();
            bench.map().selectView("sites");
            assertThat(part(bench, "list-twin").isVisible()).isFalse();
            assertThat(bench.map().map().isVisible()).isTrue();
        }
    }

    private static OpenBench open(Seat seat, String view) {
        OpenBench bench = new OpenBench(seat.attempt());
        UI.getCurrent().add(bench);
        seat.attempt().subscribe(bench::show);
        bench.map().selectView(view);
        seat.pass(Duration.ofSeconds(1));
        return bench;
    }

    private static boolean isShown(Component root, String className) {
        return !root.getElement().isTextNode()
                && root.isVisible()
                && (root.hasClassName(className) || root.getChildren().anyMatch(child -> isShown(child, className)));
    }

    private static String text(Component root, String className) {
        return part(root, className).getElement().getTextRecursively();
    }

    private static Component part(Component root, String className) {
        return all(root)
                .filter(c -> !c.getElement().isTextNode() && c.hasClassName(className))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Component> all(Component root) {
        return Stream.concat(Stream.of(root), root.getChildren().flatMap(BenchPageTest::all));
    }
}
