package io.faultline.ui.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.history.RuleHistory;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.ui.flows.AbstractBrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.workbench.library.Advisors;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

@NullMarked
class RuleCatalogViewTest extends AbstractBrowserlessFlow {
    private final ApplicationContext beans;

    RuleCatalogViewTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    @Test
    void aSearchLeadsToTheCardTheSourceAndTheTestCasesAndIsKept() {
        SimulatedBrowser browser = newBrowser().open("/rules").fill("Word or ID", "dpo-005");
        assertThat(browser.attributes(".rule-results a", "href")).containsExactly("/rules/DPO-005");
        browser.follow("/rules/DPO-005").expand("Test cases");
        assertThat(browser.texts("pre"))
                .satisfiesExactly(
                        source -> assertThat(source).startsWith("rule ").contains("@id(\"DPO-005\")"),
                        cases -> assertThat(cases).contains("state: failed"));
        assertThat(browser.texts(".rule-results a")).hasSize(1);
    }

    @Test
    void allRulesAreListedOnRequest() {
        assertThat(newBrowser().open("/rules").press("Show all").texts(".rule-results a"))
                .hasSameSizeAs(RuleLibrary.shipped().rules());
    }

    @Test
    void aDeletedRuleLeadsToItsSuccessorAndAnUnknownOneToNothing() {
        String deleted = RuleHistory.deletedIds().findFirst().orElseThrow();
        assertThat(newBrowser().open("/rules/" + deleted).attributes(".rule-details a", "href"))
                .containsExactly(
                        "/rules", "/rules/" + RuleHistory.successor(deleted).orElseThrow());
        assertThat(newBrowser().open("/rules/XX-999").attributes(".rule-details a", "href"))
                .containsExactly("/rules");
    }

    @Test
    void onlyStaffSeeTheSourceOfACustomRule() {
        Advisors advisors = beans.getBean(Advisors.class);
        Advisor shipped = advisors.current();
        ReflectionTestUtils.setField(
                advisors, "current", Advisor.of(RuleLibrary.in(Path.of("src/docs/examples/policy-rules"))));
        try {
            SimulatedBrowser learner = newLearner("Lea").open("/rules/ORG-001");
            assertThat(learner.texts(".rule-card")).hasSize(1);
            assertThat(learner.texts(".rule-sources")).isEmpty();
            SimulatedBrowser staff = newBrowser().open("/rules");
            staff.onView(
                    RuleCatalogView.class,
                    _ -> asInstructor(beans, () -> {
                        UI.getCurrent().navigate("rules/ORG-001");
                        return staff;
                    }));
            assertThat(staff.texts("pre").getFirst()).contains("@id(\"ORG-001\")");
        } finally {
            ReflectionTestUtils.setField(advisors, "current", shipped);
        }
    }
}
