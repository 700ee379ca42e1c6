package io.faultline.ui.workshop.today;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.format.ExamplePolicies;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowStep;
import java.time.LocalDate;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

@NullMarked
class ComplianceCardTest extends TodayFixture {

    private static final String VIOLATION = "vCPUs per core, Prod: Violates: 0.13";

    ComplianceCardTest(ApplicationContext beans) {
        super(beans);
    }

    private SimulatedBrowser withLimit() {
        SimulatedBrowser owner = workshop(
                inventory("a,u1,8192,Prod,p1", "b,u2,8192,Prod,p2", "c,u3,4096,DR,d1", "d,u4,4096,DR,d1"),
                FlowStep.REQUIREMENTS);
        owner.press("Edit policy").fill("Maximum vCPUs per core", "0.1").press("Close");
        return goTo(owner, FlowStep.TODAY).press("Prod");
    }

    @Test
    void aDeviationIsAcceptedForOneClusterWithAReasonAndAnEndDate() {
        SimulatedBrowser owner = withLimit();
        assertThat(owner.texts("h1").getFirst()).startsWith("The policy is violated: vCPUs per core.");
        assertThat(owner.press(VIOLATION).expand("Drools source").text()).contains("@id(\"DCU-001\")");

        owner.press("Accept the deviation…")
                .press("Accept")
                .fill("Reason", "Change 12")
                .press("Accept");
        assertThat(state(owner).inputs().given().exemptions()).isEmpty();
        LocalDate end = state(owner).inputs().today();
        owner.fill("End date", end.toString()).press("Accept");

        assertThat(state(owner).inputs().given().exemptions())
                .containsExactly(new RuleExemption("DCU-001", "Change 12", Optional.of(end), "Prod"));
        assertThat(owner.texts("h1").getFirst()).doesNotContain("policy");
        awaitText(
                owner.press("All 2 clusters"),
                "1 of 2 clusters violates the policy.",
                "Waived: 0.13",
                "Violates: 0.13");
    }

    @Test
    void anExampleReplacesAnEnteredPolicyOnlyOnConfirmation() {
        SimulatedBrowser owner = withLimit().press("Edit policy").press("Production");
        assertThat(state(owner).inputs().given().policy().vcpusPerCore()).contains(0.1);

        assertThat(state(owner.press("Replace")).inputs().given().policy()).isEqualTo(ExamplePolicies.ALL.getLast());
        assertThat(state(owner.press("Small office")).inputs().given().policy())
                .isEqualTo(ExamplePolicies.ALL.getFirst());

        owner.fill("Site failure: highest RPO", "15 min").fill("Minimum S2D nodes", "4");
        assertThat(state(owner).inputs().given().policy().describe())
                .contains("at least 4 S2D nodes", "site failure (RPO 15 min)");
    }
}
