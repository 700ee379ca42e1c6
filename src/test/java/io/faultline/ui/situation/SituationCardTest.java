package io.faultline.ui.situation;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import io.faultline.advisor.Scenario;
import io.faultline.lab.Situation;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.Screens;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What is shown of a situation, and of what the rules say to it.
class SituationCardTest {
    private static final List<Situation> POOL = LabLibrary.in(Path.of("labs"))
            .lab("choose-for-the-scenario")
            .situations()
            .pool();

    @Test
    void theFactsSayWhatIsAskedWhatIsThereAndWhatNobodyKnows() {
        SituationCard card = new SituationCard(situation("river"), Heading.SECOND);
        assertThat(Screens.all(card, H2.class))
                .extracting(H2::getText)
                .containsExactly("Town hall at risk of flooding");
        assertThat(Screens.all(card, H3.class))
                .extracting(H3::getText)
                .containsExactly("Requirements", "Environment", "Unknown");
        assertThat(Screens.text(card))
                .contains("Site failure")
                .contains("Maximum data loss (RPO)15 min")
                .contains("Maximum downtime (RTO)2 h")
                .contains("WAN link between the sites200 Mbit/s")
                .contains("Peak write rate of all VMs8 MB/s")
                .contains("Azure is permittedno")
                .contains("Spare memory for one failed host (N+1)")
                .doesNotContain("not specified");
    }

    @Test
    void aLimitThatNobodyNamedAndALossOfNothingAreSaidInWords() {
        assertThat(Screens.text(new SituationCard(situation("standard-edition"), Heading.SECOND)))
                .contains("Maximum data loss (RPO)not specified");
        assertThat(Screens.text(new SituationCard(situation("nothing-may-be-lost"), Heading.SECOND)))
                .contains("Maximum data loss (RPO)0 s");
        assertThat(Screens.text(new SituationCard(situation("patch-day"), Heading.SECOND)))
                .contains("RequirementHost maintenance")
                .doesNotContain("RPO");
    }

    @Test
    void aRightChoiceIsMarkedAndEachSentenceLeadsToItsGround() {
        RulesSay said = new RulesSay(situation("river"), "HYPER_V_REPLICA", false, Heading.SECOND);
        assertThat(Screens.text(said)).contains("Hyper-V Replicayour choice").doesNotContain("Does not protect");
        assertThat(Screens.all(said, Anchor.class)).isNotEmpty().allSatisfy(rule -> {
            assertThat(rule.getText()).matches("D?[A-Z]{2}-\\d{3}");
            assertThat(rule.getHref()).isEqualTo("/rules/" + rule.getText());
        });
        assertThat(Screens.text(new RulesSay(situation("river"), "", true, Heading.SECOND)))
                .contains("Does not protect against")
                .doesNotContain("your choice");
    }

    @Test
    void aWrongChoiceStandsBelowTheRightOneWithWhatIsAgainstIt() {
        String said = Screens.text(new RulesSay(situation("river"), "AZURE_SITE_RECOVERY", false, Heading.SECOND));
        assertThat(said)
                .contains("Azure Site Recoveryyour choice")
                .contains("The use of Azure is not permitted. AZ-020");
        assertThat(said.indexOf("Hyper-V Replica")).isLessThan(said.indexOf("Azure Site Recovery"));
        assertThat(Screens.text(new RulesSay(situation("patch-day"), "FAILOVER_CLUSTERING", false, Heading.SECOND)))
                .contains("relies on live migration to avoid downtime. FC-007");
    }

    @Test
    void whereTwoAreRightBothAreTold() {
        String said =
                Screens.text(new RulesSay(situation("two-ways-out"), "AZURE_SITE_RECOVERY", false, Heading.SECOND));
        assertThat(said)
                .contains("both options are correct")
                .contains("Hyper-V Replica")
                .contains("Azure Site Recoveryyour choice");
    }

    @Test
    void aPolicyIsListedWithTheRequirements() {
        Scenario scenario = Scenario.of("x.yaml", "format: faultline/scenario/1\nneeds: {}\npolicy: { spareHosts: 2 }");
        assertThat(Fact.asked(scenario)).containsExactly(new Fact("Policy", "N+2", true));
        assertThat(Fact.asked(situation("river").scenario()))
                .extracting(Fact::name)
                .doesNotContain("Policy");
    }

    private static Situation situation(String id) {
        return POOL.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
    }
}
