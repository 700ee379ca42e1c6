package io.faultline.ui.workshop.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.OrganizationPolicyReader;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Situation;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.workshop.ServerPolicy;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.record.RecordPage;
import io.faultline.ui.advisor.record.RecordView;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.summary.ExemptionDialog;
import io.faultline.workbench.library.Labs;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/// The policy of `run --policy` in the Advisor, workshops, records and assignments.
@NullMarked
class ServerPolicyFlowTest extends FlowFixture {
    private static final String STANDARD = """
            format: faultline/policy/1
            name: Group standard
            spareHosts: 2
            oldestWindows: 2025
            """;
    private static final Scenario SCENARIO = Scenario.of("test", """
            format: faultline/scenario/1
            needs: { unplannedHostFailure: { rto: 10m } }
            have: { windows: 2022, datacenterEdition: yes, hosts: 2, hostMemory: 256GB, hostCores: 16, vmCount: 2,
              vcpus: 40, vmMemory: 16GB, vmStorage: 40GB, sharedStorage: yes, oneCluster: yes, witness: yes }
            """);
    private static final String VERSION = "Windows Server version, Today: Violates: 2022";

    private final ApplicationContext beans;

    ServerPolicyFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    /// Stands in for a restart with another file, which would cost a second application context.
    private void restartWith(Optional<String> file) {
        ReflectionTestUtils.setField(
                beans.getBean(ServerPolicy.class),
                "file",
                file.map(text -> OrganizationPolicyReader.read("p.yaml", text)));
    }

    @BeforeEach
    void usePolicy() {
        restartWith(Optional.of(STANDARD));
    }

    @AfterEach
    void removePolicy() {
        restartWith(Optional.empty());
    }

    private static DesignResult recommended(SimulatedBrowser browser) {
        return state(awaitDesigns(browser)).selectedDesign().orElseThrow();
    }

    private static Optional<Integer> spareHosts(SimulatedBrowser browser) {
        return recommended(browser).scenario().policy().spareHosts();
    }

    @Test
    void aScenarioCanTightenThePolicyButNotLoosenIt() {
        for (SimulatedBrowser browser :
                List.of(advisor(SCENARIO, FlowStep.REQUIREMENTS), workshop(SCENARIO, FlowStep.REQUIREMENTS))) {
            assertThat(browser.press("Edit policy").texts(".server-policy").getFirst())
                    .contains("Group standard", "N+2");
            assertThat(spareHosts(browser.fill("Spare hosts", "N+1"))).contains(2);
            assertThat(browser.texts(".server-policy .isolated").getFirst()).contains("N+1");
            assertThat(spareHosts(browser.fill("Spare hosts", "N+3"))).contains(3);
            assertThat(state(browser).inputs().given().policy().oldestWindows())
                    .as("stored")
                    .isEmpty();
        }
    }

    @Test
    void aDeviationFromItNeedsTheShownEntryInTheFile() {
        SimulatedBrowser browser = advisor(SCENARIO.withOff(List.of("DPO-005")), FlowStep.TODAY);
        browser.press(VERSION)
                .press("Accept the deviation…")
                .fill("Reason", "It's planned: #12")
                .fill("End date", "2099-03-31")
                .press("Show the entry");
        assertThat(state(browser).inputs().scenario().exemptions()).isEmpty();

        restartWith(Optional.of(STANDARD + browser.texts("pre").getLast().replace("off: ", "off:\n")));
        SimulatedBrowser later = advisor(SCENARIO, FlowStep.TODAY);
        assertThat(later.texts(".compliance-cell")).contains("Waived: 2022");
        assertThat(later.press("Edit policy").texts(".server-policy").getFirst())
                .contains("It's planned: #12");
        act(later, state -> assertThat(ExemptionDialog.enable(state, "DPO-005")).isPresent());
    }

    @Test
    void aDeviationFromTheScenariosOwnLimitIsAcceptedInTheBrowser() {
        Scenario own =
                SCENARIO.withPolicy(OrganizationPolicy.NONE.with(policy -> policy.vcpusPerCore = Optional.of(1.0)));
        restartWith(Optional.of("format: faultline/policy/1\noldestWindows: 2025"));
        SimulatedBrowser browser = advisor(own, FlowStep.TODAY)
                .press("vCPUs per core, Today: Violates: 2.5")
                .press("Accept the deviation…")
                .fill("Reason", "Idle VMs")
                .fill("End date", "2099-03-31")
                .press("Accept");
        assertThat(browser.texts(".compliance-cell")).contains("Waived: 2.5", "Violates: 2022");
    }

    @Test
    void aRequiredSituationThatIsNotSelectedLeadsToTheRequirements() {
        restartWith(Optional.of("format: faultline/policy/1\nneeds: { siteDisaster: { rpo: 5m } }"));
        for (FlowStep step : List.of(FlowStep.OPTIONS, FlowStep.DECISION)) {
            SimulatedBrowser browser = advisor(SCENARIO, step);
            if (step == FlowStep.OPTIONS) {
                pressCell(browser, "Policy", 0);
            }
            browser.press("Select Site failure under Requirements");
            assertThat(state(browser).section()).isEqualTo(FlowStep.REQUIREMENTS.segment());
        }
    }

    @Test
    void aRecordKeepsThePolicyThatItWasDecidedUnder() {
        SimulatedBrowser browser = advisor(SCENARIO, FlowStep.DECISION).press("Record the decision");
        awaitText(browser, "Group standard");
        assertThat(browser.attributes(".back", "href").getFirst()).contains(ScenarioLink.of(SCENARIO));
        String address = browser.onView(
                RecordView.class,
                view -> Screens.all(view, RecordPage.class).getFirst().address());

        restartWith(Optional.empty());
        assertThat(awaitText(newBrowser().open("/" + address), "Group standard", "N+2")
                        .text())
                .doesNotContain("stricter");

        restartWith(Optional.of("format: faultline/policy/1\nname: New standard\nspareHosts: 3"));
        SimulatedBrowser later = awaitText(newBrowser().open("/" + address), "Group standard", "stricter");
        assertThat(later.texts(".paper").getFirst()).doesNotContain("N+3");
        awaitText(later.press("Update the record"), "New standard", "N+3");
    }

    @Test
    void theAdviceOfSomeoneOnAnAssignmentEqualsTheKey() {
        Lab lab = DecisionLab.of(SCENARIO, "Night shift", "Decide.", DecisionLab.rubric("9 Says why"));
        var plan = new AssignmentPlan(
                lab.id(),
                "",
                Mode.ASSISTED,
                Dates.from(beans.getBean(InstantSource.class).instant()),
                AttemptRule.ONCE,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE);
        asInstructor(beans, () -> {
            beans.getBean(Labs.class).keep(lab);
            return beans.getBean(Assignments.class).create(classId(), plan);
        });
        Situation key = lab.situations().pool().getFirst();
        DesignResult expected =
                new Assessor(Advisor.shipped()).assess(key.scenario()).recommended();
        String plainLink = "/advisor?s=" + ScenarioLink.of(key.scenario());
        SimulatedBrowser learner = newLearner("Zoë");
        assertThat(recommended(learner.open(plainLink)).changes())
                .as("not started")
                .isNotEqualTo(expected.changes());

        learner.open("/")
                .press(learner.attributes(".your-assignments button", "aria-label")
                        .getFirst());
        String attempt = awaitText(learner, "Open in the advisor").path();
        String labLink = learner.attributes(".ask-advisor", "href").getFirst();
        SimulatedBrowser grader = newBrowser().open(labLink);
        assertAdviceEquals(grader, expected, key);
        assertAdviceEquals(learner.open(plainLink), expected, key);
        awaitText(goTo(learner, FlowStep.DECISION).press("Record the decision"), "Rationale");
        assertThat(learner.text()).doesNotContain("Group standard");
        String workshop = learner.open("/workshops")
                .fill("Workshop name", "Notes")
                .press("Create workshop")
                .path();
        act(learner, state -> state.edit(_ -> key.scenario()));
        assertAdviceEquals(learner, expected, key);
        assertAdviceEquals(participant(learner, "Bo", FlowStep.OPTIONS), expected, key);

        awaitText(learner.open(attempt), "Open in the advisor")
                .press("Submit")
                .press("Submit lab")
                .await(() -> assertThat(learner.texts(".result-head")).isNotEmpty());
        assertThat(spareHosts(learner.open(plainLink))).contains(2);
        assertThat(spareHosts(learner.open(workshop))).contains(2);
    }

    private static void assertAdviceEquals(SimulatedBrowser browser, DesignResult expected, Situation key) {
        DesignResult shown = recommended(browser);
        assertThat(shown.scenario().policy()).isEqualTo(key.scenario().policy());
        assertThat(shown.title()).isEqualTo(expected.title());
        assertThat(shown.changes()).isEqualTo(expected.changes());
        assertThat(key.right()).extracting(option -> option.technology()).isSubsetOf(shown.technologies());
        assertThat(browser.text()).contains("policy does not apply");
    }
}
