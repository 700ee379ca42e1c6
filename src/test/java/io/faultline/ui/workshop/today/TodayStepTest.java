package io.faultline.ui.workshop.today;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.select.Select;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.testing.Screens;
import io.faultline.ui.course.Question;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class TodayStepTest extends TodayFixture {

    private static final String DC = "dc,u3,4096,DR,d1";
    private static final Inventory TWO_CLUSTERS = inventory("sql1,u1,8192,Prod,p1", "sql2,u2,8192,Prod,p2", DC);

    TodayStepTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aFindingListsItsVmsAndTheFailureOpensInASandbox() {
        SimulatedBrowser owner = awaitText(
                workshop(TestInventories.cluster(3, 66), FlowStep.TODAY),
                "leaves 4 of 66 VMs offline",
                "Down, 4 stranded");
        assertThat(owner.press("All hosts up").text()).contains("216 GB free").doesNotContain("Down");
        assertThat(owner.texts(".resilience-row").get(1)).contains("Not covered");
        assertThat(openFindings(owner).press("Show 4 VMs").text())
                .contains("1 to 4 of 4", "No remaining node has 8 GB");

        owner.press("Close").press("Close").press("One host down").press("Sizing details");
        assertThat(owner.text()).contains("N+1 headroom: 32 GB short");
        owner.press("Open in sandbox").await(() -> assertThat(owner.path()).startsWith("/bench/"));
    }

    @Test
    void theAdvisorDrawsWhatIsTyped() {
        SimulatedBrowser visitor = advisor(TestInventories.NO_ANSWERS, FlowStep.TODAY);
        assertThat(visitor.text()).contains("What do you run today?", "Import inventory");

        visitor.press("Describe environment")
                .fill(ScenarioField.HOSTS.label(), "3")
                .fill(ScenarioField.HOST_MEMORY.label(), "108 GB")
                .fill(ScenarioField.VM_MEMORY.label(), "250 GB")
                .press("Close");
        assertThat(visitor.texts("h1")).containsExactly("Today, memory is 50 GB short when one host fails.");
        assertThat(visitor.texts(".today-host")).hasSize(3);
    }

    @Test
    void aFirstImportNeedsNoConfirmationAndItsDeletionDoes() {
        SimulatedBrowser owner =
                upload(workshop(TestInventories.NO_ANSWERS, FlowStep.TODAY), TestInventories.cluster(9, 18));
        assertThat(owner.text()).contains("Prod: 9 VMware hosts", "6 more hosts");

        assertThat(owner.press("Import details").press("Delete inventory").text())
                .contains("0 decision records and 0 sandboxes");
        act(
                owner,
                _ -> Screens.click(all(Question.class)
                        .getLast()
                        .getFooter()
                        .getElement()
                        .getChild(1)
                        .getComponent()
                        .orElseThrow()));
        assertThat(owner.text()).contains("What do you run today?").doesNotContain("Prod");
    }

    @Test
    @SuppressWarnings("unchecked")
    void eachClusterKeepsItsValuesAndSecondSite() {
        SimulatedBrowser owner = workshop(TWO_CLUSTERS, FlowStep.TODAY);
        owner.press("Describe environment")
                .fill(ScenarioField.WRITES.label(), "5 MB/s")
                .press("Close")
                .press("All 2 clusters");
        act(owner, _ -> all(Select.class).getLast().setValue("DR")).press("Close");

        assertThat(owner.press("DR").text()).contains("DR: 1 VMware host", "There is only one host");
        assertThat(state(owner).inputs().given().have().has(ScenarioField.WRITES))
                .isFalse();

        awaitText(owner.press("All 2 clusters"), "DR (selected)", "Current state (calculated)")
                .press("Select Prod");
        assertThat(state(owner).inputs().given().have().display(ScenarioField.WRITES))
                .hasValue("5 MB/s");
        assertThat(state(owner).inputs().options().secondSite()).isEqualTo("DR");
    }

    @Test
    void aSecondImportIsPreviewedBeforeItIsStored() {
        SimulatedBrowser owner = workshop(TWO_CLUSTERS, FlowStep.TODAY).press("Import again");
        Inventory newer = inventory("erp,u1,40960,Prod,p1", "sql2,u2,40960,Prod,p2", "sql3,u4,8192,Prod,p2", DC);
        assertThat(upload(owner, newer).press("Cancel import").text()).contains("was not replaced", "2 VMs in scope");

        awaitText(upload(owner, newer), "sql1 → erp", "sql3 (Prod", "Current state: ");
        assertThat(owner.press("Replace inventory").text())
                .contains("3 VMs in scope")
                .doesNotContain("Cancel import");
    }

    @Test
    void aValueThatPreventsTheAssessmentCanBeCorrected() {
        SimulatedBrowser owner = workshop(
                TestInventories.of(
                        IntStream.range(0, 65)
                                .mapToObj(host -> TestInventories.host("h" + host, "", 64))
                                .toList(),
                        List.of(TestInventories.vm("a", "h0", 8))),
                FlowStep.TODAY);
        act(
                owner,
                state -> assertThat(state.edit(scenario -> scenario.with("oneCluster", "yes")))
                        .isEmpty());
        assertThat(owner.text()).contains("cannot be assessed", "at most 64 nodes");

        assertThat(owner.press("Describe environment").attributes(".first-questions .flow-segments", "id"))
                .containsExactly("oneCluster");
        act(owner, state -> state.edit(scenario -> scenario.with("oneCluster", "no")));
        assertThat(owner.press("Close").text()).contains("The hosts are not clustered");
    }
}
