package io.faultline.ui.advisor.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.link.Decision;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.AbstractBrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FileTransfers;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class RecordDateTest extends AbstractBrowserlessFlow {

    RecordDateTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aRecordKeepsItsDateUntilItIsUpdated() {
        Scenario scenario = AnswerFixture.scenario(
                "needs: { storageMoveWithoutDowntime: yes }\noff: [{ rule: FC-040, expires: 2020-06-30 }]");
        var decision = new Decision(
                "",
                Optional.empty(),
                Map.of(),
                "Within budget",
                "",
                "",
                Optional.of(LocalDate.of(2020, 1, 31)),
                Optional.empty(),
                Map.of());
        SimulatedBrowser browser =
                newBrowser().open("/advisor/record?s=" + ScenarioLink.of(scenario) + "&n=" + decision.text());
        browser.await(() ->
                assertThat(browser.text()).contains("Recorded on 31 January 2020", "FC-040 expired on 2020-06-30"));
        assertThat(markdown(browser)).contains("assessmentDate: 2020-01-31");

        browser.press("Update the record")
                .await(() -> assertThat(browser.text())
                        .contains("Within budget")
                        .doesNotContain("Recorded on 31 January 2020"));
        assertThat(markdown(browser)).contains("Within budget").doesNotContain("assessmentDate: 2020-01-31");
    }

    private static String markdown(SimulatedBrowser browser) {
        return new String(FileTransfers.download(browser, "Save as Markdown"), StandardCharsets.UTF_8);
    }
}
