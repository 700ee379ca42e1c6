package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.select.Select;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfOption.Choice;
import io.faultline.planning.whatif.quorum.QuorumOptions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;

/// A visitor fails parts of a cluster on the Quorum page.
@NullMarked
class QuorumPageFlowTest extends AbstractBrowserlessFlow {

    QuorumPageFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void theExampleStopsAndOneClickSwitchesToTheBetterWitness() {
        SimulatedBrowser page = open("");
        assertResult(page, "2 of 5 votes; 3 required", "Stops");
        assertThat(page.texts(".quorum-room-name")).containsExactly("Room A down", "Room B: no quorum");
        assertThat(page.texts(".selected button")).containsExactly("Room A");

        assertThat(page.press("Details of the witness types").text()).contains("A cloud witness needs no server");

        page.press("Close").press("Use recommended");

        assertResult(page, "3 of 5 votes; 3 required", "Keeps running");
        assertThat(page.texts("button")).doesNotContain("Use recommended");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodes=2 | 3 of 3 votes; 2 required",
                "nodes=2&nodes-b=2&witness=cloud&san-location=room-a&fail=room-a | 3 of 5 votes; 3 required",
                "nodes=3&nodes-b=2&witness=cloud&fail=room-a | 3 of 5 votes; 3 required",
                "nodes=2&nodes-b=2&witness=disk&storage=s2d&fail=room-a | 3 of 5 votes; 3 required",
                "nodes=2&witness=file-share&witness-location=cluster&fail=HV01 | 2 of 3 votes; 2 required"
            })
    void theSwitchAppliesEveryRecommendedChange(String query, String votes) {
        SimulatedBrowser page = open(query).press("Use recommended");

        assertResult(page, votes, "Keeps running");
        assertThat(page.texts("button")).doesNotContain("Use recommended");
    }

    @Test
    void twoNodesFailOneAfterTheOtherOrAtOnce() {
        SimulatedBrowser page = open("nodes=3&witness=cloud").press("Fail HV01").press("Fail HV02");
        assertResult(page, "2 of 3 votes; 2 required", "Keeps running");
        assertThat(page.texts(".quorum-order")).containsExactly("HV01 fails and later HV02.");

        assertResult(page.press("At once"), "1 of 3 votes; 2 required", "Stops");
        assertResult(page.press("One after the other"), "2 of 3 votes; 2 required", "Keeps running");

        page.press("Reset").press("At once").press("Fail HV01").press("Fail HV02");
        assertResult(page, "1 of 3 votes; 2 required", "Stops");
        assertThat(page.texts(".quorum-order")).containsExactly("HV01 and HV02 fail at once.");

        assertResult(page.press("Restore HV01"), "2 of 3 votes; 2 required", "Keeps running");
    }

    @Test
    void aRowOfTheTableEntersItsFailure() {
        SimulatedBrowser page = open("").press("Room B, later one node");

        assertResult(page, "2 of 3 votes; 2 required", "Keeps running");
        assertThat(page.texts(".selected button")).containsExactly("Room B, later one node");
    }

    @Test
    void aPartThatIsDownWithAnotherRestoresThatOne() {
        assertResult(open("").press("Restore HV02 with room A"), "5 of 5 votes; 3 required", "Keeps running");
        assertResult(
                open("nodes=2&witness-location=cluster&fail=HV01").press("Restore the witness with HV01"),
                "3 of 3 votes; 2 required",
                "Keeps running");
    }

    @Test
    void removingAFailedPartDropsOnlyItsFailure() {
        SimulatedBrowser page = open("nodes=2&nodes-b=2&witness=cloud&fail=HV01&fail=link&fail=witness&fail=HV04");

        page.fill("Nodes in room B", "");
        assertThat(page.texts(".quorum-order")).containsExactly("HV01 fails and later the witness.");

        select(page, QuorumOptions.WITNESS, new Choice("", "Not decided"));
        assertThat(page.texts(".quorum-order")).containsExactly("HV01 fails.");
        assertThat(page.texts(".witness")).isEmpty();
    }

    @Test
    void fieldsAppearOnlyWhereTheyApply() {
        assertThat(selects(open("nodes=2&witness=cloud"))).containsExactly("witness", "windows");
        assertThat(selects(open("nodes=2&storage=s2d&witness=file-share")))
                .containsExactly("witness", "witness-location", "resiliency", "windows");
        assertThat(selects(open("nodes-b=2&witness=disk")))
                .containsExactly("witness", "witness-location", "san-location", "windows", "preferred-site");
    }

    @Test
    void theFormShowsTheStorageThatALinkImplies() {
        assertThat(open("resiliency=two-way-mirror").attributes(".what-if-segments button", "aria-pressed"))
                .containsExactly("false", "true");
    }

    @Test
    void aFailureIsSimulatedAndItsVmsAreShown() {
        SimulatedBrowser page = open("nodes=2&witness=cloud&storage=s2d").press("Fail HV01");

        awaitSource(page, "Simulated");
        assertThat(page.texts(".quorum-note").getFirst()).contains("both VMs run, 1 after a restart");
        assertThat(page.texts(".node .quorum-state")).containsExactly("Down", "2 VMs");
        assertThat(page.texts(".quorum-pool")).hasSize(1);

        page.press("Reset");
        assertThat(page.texts(".quorum-source")).containsExactly("Calculated");
        assertThat(page.texts(".quorum-note")).containsExactly("");
    }

    @Test
    void thePictureShowsTheRoomThatWonInTheSimulator() {
        SimulatedBrowser page = open("nodes=1&nodes-b=1&witness=cloud&storage=s2d&fail=link");

        awaitSource(page, "Simulated");
        assertThat(page.texts(".node .quorum-state")).containsExactlyInAnyOrder("Stopped", "2 VMs");
    }

    @Test
    void whatTheSimulatorLacksIsMarkedWithItsReason() {
        SimulatedBrowser page = open("").press("Room B");
        awaitSource(page, "Votes simulated");
        assertThat(page.texts(".quorum-note").getFirst()).contains("no replicated SAN, so its failover is calculated");

        String failures =
                IntStream.rangeClosed(1, 51).mapToObj(node -> "&fail=HV" + node).collect(Collectors.joining());
        SimulatedBrowser tooLong = open("nodes=64&witness=cloud" + failures);
        awaitSource(tooLong, "Calculated");
        assertThat(tooLong.texts(".quorum-note").getFirst()).contains("at most 50");
        assertThat(tooLong.texts(".node")).hasSize(64);
    }

    @Test
    void badInputIsExplainedAndCanBeCorrected() {
        SimulatedBrowser page = open("").fill("Nodes in room A", "many");
        assertThat(page.texts("h1").getFirst()).contains("'many' is not a number of nodes");

        assertResult(page.fill("Nodes in room A", "2"), "2 of 5 votes; 3 required", "Stops");
    }

    @Test
    void aDisabledRuleLeavesTheResultUnknown() {
        SimulatedBrowser page = open("off=DQU-008");

        assertThat(page.texts(".quorum-verdict .quorum-outcome")).containsExactly("Unknown");
        assertThat(page.texts(".quorum-source")).containsExactly("Calculated");
    }

    private SimulatedBrowser open(String query) {
        return newBrowser().open("/advisor/quorum?" + query);
    }

    private static void assertResult(SimulatedBrowser page, String votes, String outcome) {
        assertThat(page.texts(".quorum-votes")).containsExactly(votes);
        assertThat(page.texts(".quorum-verdict .quorum-outcome")).containsExactly(outcome);
    }

    private static void awaitSource(SimulatedBrowser page, String label) {
        page.await(() -> assertThat(page.texts(".quorum-source")).containsExactly(label));
    }

    private static List<String> selects(SimulatedBrowser page) {
        return page.attributes("vaadin-select", "id");
    }

    @SuppressWarnings("unchecked")
    private static void select(SimulatedBrowser page, WhatIfOption option, Choice choice) {
        page.onView(Component.class, view -> {
            Select<Choice> select = new PageContent(view.getElement())
                    .find(Select.class, option.label(), each -> option.label().equals(each.getLabel()));
            select.setValue(choice);
            return select;
        });
    }
}
