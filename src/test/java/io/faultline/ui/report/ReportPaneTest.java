package io.faultline.ui.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.html.Anchor;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.ReportBlock;
import io.faultline.planning.report.ReportJson;
import io.faultline.planning.report.ReportSection;
import io.faultline.planning.report.TestReports;
import io.faultline.testing.Screens;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@ViewPackages(classes = ReportPaneTest.class)
class ReportPaneTest extends BrowserlessTest {

    @Test
    void aWorkshopRecordOffersItsVmTableAndShowsNoReferenceMaterial() {
        ReportPane pane = new ReportPane(TestReports.WORKSHOP);
        assertThat(Screens.text(pane))
                .contains("Print", "Save as Markdown", "Save VM table", "Leaving VMware", "<b>*x*</b>")
                .doesNotContain("FC-001", "faultline/scenario/1", "Golden");
        assertThat(Screens.all(Screens.all(pane, ReportArticle.class).getFirst(), Anchor.class))
                .isEmpty();
    }

    @Test
    void aRecordWithoutAnInventoryOffersNoVmTable() {
        ReportPane pane = new ReportPane(new Report("Title", "Subject", "", List.of(), List.of(), Optional.empty()));
        assertThat(Screens.text(pane)).contains("Save as Markdown").doesNotContain("Save VM table");
    }

    @Test
    void aRecordOfAnEarlierReleaseKeepsItsOnePageLayout() {
        Report frozen = ReportJson.read("""
                {"version":1,"title":"T","subject":"S","summary":[{"title":"Summary"}],"details":[{"title":"Design"}]}""");

        assertThat(new ReportArticle(frozen).getElement().getOuterHTML().replaceAll("\\s*\\n\\s*", ""))
                .isEqualTo("<article class=\"paper\"><div class=\"first-page\"><span class=\"over\">S</span><h1>T</h1>"
                        + "<h2>Summary</h2></div><div><h2>Design</h2></div></article>");
        assertThat(Screens.all(new ReportPane(frozen), SaveWorkbook.class)).isEmpty();
    }

    @Test
    void aFrozenRecordWithTwoFixedPagesKeepsThem() {
        var first = new ReportSection(2, "Summary", List.of(new ReportBlock.PageBreak()));
        var second = new ReportSection(3, "Approval", List.of(new ReportBlock.Signatures(List.of("Prepared by"))));
        var frozen = new Report("T", "S", "", List.of(first, second), List.of(), Optional.empty());

        assertThat(new ReportArticle(frozen).getElement().getOuterHTML())
                .contains("first-page", "summary-page", "second-page")
                .doesNotContain("signed-part", "approval");
        assertThat(new ReportArticle(TestReports.WORKSHOP).getElement().getOuterHTML())
                .contains("signed-part")
                .doesNotContain("first-page");
    }

    @Test
    void aRecordOfAnEarlierReleaseStillShowsItsSourcesAndScenario() {
        Report frozen = ReportJson.read("""
                {"version":1,"title":"T","details":[{"title":"Sources","blocks":[
                 {"type":"links","addresses":["https://learn.microsoft.com/a"]},{"type":"scenario","text":"hosts: 3"}]}]}""");
        var article = new ReportArticle(frozen);

        assertThat(Screens.all(article, Anchor.class)).singleElement().matches(link -> link.hasClassName("source"));
        assertThat(Screens.text(article)).contains("hosts: 3");
    }
}
