package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.communication.UidlWriter;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.CauseSummary;
import io.faultline.ui.lab.text.TicketPanel;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.DrawnIncident;
import io.faultline.workbench.ModeSeat;
import io.faultline.workbench.model.Purpose;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Searches everything that the incident page sends for the cause of its incident.
@NullMarked
@ViewPackages(classes = IncidentDisclosureTest.class)
class IncidentDisclosureTest extends BrowserlessTest {
    static Stream<String> causes() {
        return Boolean.getBoolean("faultline.exhaustive")
                ? DrawnIncident.of("local-iso").series().incident().orElseThrow().causes().stream()
                        .map(CauseSummary::id)
                : Stream.of("destination-memory", "replica-listener-blocked", "storage-path-failed");
    }

    @ParameterizedTest
    @MethodSource("causes")
    void thePageHasTheTicketButNotTheCause(String cause) {
        var incident = DrawnIncident.of(cause);
        var sent = new StringBuilder();
        try (var seat = new ModeSeat(incident.series(), Mode.CHALLENGE, incident.seed())) {
            Attempt attempt = seat.learner(Purpose.PRACTICE);
            var page = new IncidentPage(attempt);
            UI ui = UI.getCurrent();
            ui.add(page.head(), page.act(), page);
            attempt.subscribe(view -> {
                page.show(view);
                sent.append(new UidlWriter().createUidl(ui, false));
            });
            seat.run("Get-Variable; $Error; Get-Job");
            seat.run("Get-WinEvent -FilterHashtable @{ LogName = '*'; Level = 1, 2, 3 } -MaxEvents 40 | Format-List");

            assertThat(sent)
                    .contains(attempt.title(), "How incidents work", "ProviderName")
                    .doesNotContain(incident.secrets())
                    .doesNotContain("of memory, but", "the firewall o", "Actual state", "Next in");
            assertThat(attempt.lab().orElseThrow().toString()).doesNotContain(incident.secrets());
            assertThat(attempt.debrief()).isEmpty();
            assertThat(new TicketPanel(page, attempt).getElement().getTextRecursively())
                    .doesNotContain("Repair-Fault");
        }
    }

    @Test
    void aCommandInTheTicketIsFormattedAsCode() {
        var incident = DrawnIncident.of("migration-disabled");
        try (var seat = new ModeSeat(incident.series(), Mode.CHALLENGE, incident.seed())) {
            Attempt attempt = seat.learner(Purpose.PRACTICE);
            var ticket = Jsoup.parse(new TicketPanel(new IncidentPage(attempt), attempt)
                    .getElement()
                    .getOuterHTML());

            assertThat(ticket.select("code .unbroken").eachText()).contains("Move-VM", "-ComputerName");
            assertThat(ticket.text()).contains("ADMIN01").doesNotContain("`");
        }
    }
}
