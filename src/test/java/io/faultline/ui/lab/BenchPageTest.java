package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import io.faultline.ui.lab.inspector.Inspector;
import io.faultline.ui.lab.pane.CardToggle;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.Seat;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@ViewPackages(classes = BenchPageTest.class)
class BenchPageTest extends BrowserlessTest {
    @Test
    void aReportCollapsesAtTheNextCommandAndCausesCanBeHidden() {
        try (Seat seat = Seat.at("patch-a-host-without-downtime")) {
            OpenBench bench = open(seat, "logical");
            var _ = seat.attempt().answer("stand-still", "blink");
            bench.type("Move-ClusterVirtualMachineRole SQL01 HV02");
            seat.pass(Duration.ofMinutes(3));
            assertThat(isExpanded(bench, "migration")).isTrue();
            assertThat(isExpanded(bench, "quorum")).isFalse();

            bench.type("Invoke-Fault -PowerLoss HV04");
            seat.pass(Duration.ofSeconds(1));
            assertThat(isExpanded(bench, "migration")).isFalse();
            assertThat(isExpanded(bench, "quorum")).isFalse();

            Glance glance = bench.last().orElseThrow();
            boolean[] explains = {false};
            Inspector inspector = new Inspector(bench, seat.attempt(), _ -> explains[0]);
            inspector.show(glance);
            assertThat(text(inspector, "why-tab")).isEqualTo("Hidden until you have answered the open questions.");
            explains[0] = true;
            inspector.show(glance);
            assertThat(text(inspector, "why-tab"))
                    .contains("HV04 lost power", "SQL01 live migrated")
                    .doesNotContain("Hidden", "SQL01 started pass 1");
        }
    }

    @Test
    void quorumDetailsOpenInAStepAboutQuorumAndWhenItIsLost() {
        try (Seat seat = Seat.at("two-nodes-one-missing-vote")) {
            OpenBench bench = open(seat, "logical");
            assertThat(isExpanded(bench, "quorum")).isTrue();
            bench.select(Optional.of(Things.host("HV01")));
            assertThat(isExpanded(bench, "quorum")).isFalse();
        }
        try (Seat seat = Seat.at("patch-a-host-without-downtime")) {
            OpenBench bench = open(seat, "logical");
            assertThat(isExpanded(bench, "quorum")).isFalse();
            bench.type("Invoke-Fault -PowerLoss HV01, HV02, HV04");
            seat.pass(Duration.ofMinutes(1));
            assertThat(isExpanded(bench, "quorum")).isTrue();
        }
    }

    @Test
    void aViewIsSelectedByNameIfTheEnvironmentHasIt() {
        try (Seat seat = Seat.at("patch-a-host-without-downtime")) {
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

    private static boolean isExpanded(Component root, String card) {
        return CardToggle.isExpanded(part(root, card));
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
