package io.faultline.ui.workshop.today;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.select.Select;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.environment.TestInventories;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FileTransfers;
import io.faultline.ui.workshop.flow.FlowStep;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// What an imported inventory keeps through a second import and into the record.
class ImportedWorkshopTest extends TodayFixture {

    ImportedWorkshopTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    @SuppressWarnings("unchecked")
    void twoSitesKeepTheirGroupsAndAnswersUpToTheRecord() throws IOException {
        String dc = "dc,u3,4096,DR,d1";
        SimulatedBrowser owner = workshop(inventory("sql1,u1,8192,Prod,p1", "web,u2,8192,Prod,p2", dc), FlowStep.TODAY);
        act(owner.press("All 2 clusters"), _ -> all(Select.class).getLast().setValue("DR"))
                .press("Close");
        owner.press("Describe environment").fill(ScenarioField.WRITES.label(), "5 MB/s");
        goTo(owner, FlowStep.REQUIREMENTS)
                .fill("Site failure RPO", "15")
                .press("Edit policy")
                .fill("Maximum vCPUs per core", "4")
                .press("Close");
        owner.press("Set targets per group").press("Add group").fill("Group name", "Gold");
        goTo(owner, FlowStep.TODAY)
                .press("Edit VMs and scope")
                .fill("Filter VMs", "sql")
                .press("Assign 1 matching VM")
                .press("Close");

        upload(
                owner.press("Import again"),
                inventory("erp,u1,8192,Prod,p1", "web,u2,8192,Prod,p2", "sql3,u4,8192,Prod,p2", dc));
        awaitText(owner, "sql1 → erp (Prod, Gold", "sql3 (Prod, Gold", "Replace inventory")
                .press("Replace inventory");
        assertThat(state(owner).inputs().options().secondSite()).isEqualTo("DR");

        participant(owner, "Ann", FlowStep.DECISION)
                .press("State your position")
                .choose("None of these")
                .fill("Your reason", "Too expensive")
                .press("Save position");
        goTo(owner, FlowStep.DECISION)
                .press("Record the decision")
                .fill("Rationale", "It fits.")
                .press("Record");
        assertThat(awaitText(owner, "Decision record, version 1").text())
                .contains(
                        "Ann objects to all designs",
                        "Too expensive",
                        "5 MB/s",
                        "Second site: DR",
                        "at most 4 vCPUs per core",
                        "Assessment date:");
        assertThat(new String(FileTransfers.download(owner, "Save as Markdown"), StandardCharsets.UTF_8))
                .contains("Current state (calculated)", "secondSiteHosts: 1", "vcpusPerCore: 4", "assessmentDate:");

        try (var table =
                new ReadableWorkbook(new ByteArrayInputStream(FileTransfers.download(owner, "Save VM table")))) {
            assertThat(table.getFirstSheet().read())
                    .filteredOn(row -> row.stream()
                            .anyMatch(cell -> cell != null && cell.getText().equals("Gold")))
                    .extracting(row -> row.getCellText(0))
                    .containsExactlyInAnyOrder("erp", "sql3");
        }
    }

    @Test
    void aSanClusterHasS2dFiguresOnlyIfItMustDoWithoutTheSan() {
        SimulatedBrowser owner =
                workshop(TestInventories.cluster(3, 6), FlowStep.TODAY).press("Sizing details");
        awaitDesigns(act(owner, state -> state.edit(scenario -> scenario.with("sharedStorage", "yes"))));
        assertThat(owner.text()).contains("N+1 headroom").doesNotContain("S2D");

        check(goTo(owner, FlowStep.REQUIREMENTS), "No external SAN");
        assertThat(goTo(owner, FlowStep.TODAY).press("Sizing details").text()).contains("S2D raw capacity needed");
    }
}
