package io.faultline.lab.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Scenario;
import io.faultline.lab.Lab;
import io.faultline.lab.RubricItem;
import io.faultline.source.ProblemException;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecisionLabTest {

    private static final Scenario SCENARIO = Scenario.of("x.yaml", """
            format: faultline/scenario/1
            name: 'Ann''s {{site}}'
            needs: { unplannedHostFailure: yes }
            have: { hosts: 3, sharedStorage: yes }
            workloads: [{ name: Payroll, kind: sqlServer, needs: { unplannedHostFailure: { rto: 10m } } }]
            off: [BK-001]
            """);
    private static final List<RubricItem> RUBRIC = DecisionLab.rubric("4 Names the need\n\n  12   Says: why 'not'\n");

    private final Lab lab = DecisionLab.of(SCENARIO, "Ann's {{site}}", "One. 'Two'\nthree: {{four}}", RUBRIC);

    @Test
    void aScenarioBecomesALabWithItsRubric() {
        assertThat(DecisionLab.is(lab.id())).isTrue();
        assertThat(lab.title()).isEqualTo("Ann's { {site}}");
        var record = lab.checks().stream()
                .filter(check -> check.id().equals(DecisionLab.RECORD))
                .findFirst()
                .orElseThrow();
        assertThat(record.points()).isEqualTo(16);
        assertThat(record.rubric()).extracting(RubricItem::text).containsExactly("Names the need", "Says: why 'not'");
        var about = lab.variant(1).of(lab.steps().getFirst()).orElseThrow();
        assertThat(about.story()).isEqualTo("One. 'Two' three: { {four}}");
        assertThat(about.scenario().have()).isEqualTo(SCENARIO.have());
        assertThat(about.scenario().workloads()).isEqualTo(SCENARIO.workloads());
    }

    @Test
    void itemsCanHaveDecimalPointsAndTheRecordIsWorthTheWholePointsOfTheirTotal() {
        var items = DecisionLab.rubric("4,5 Names the witness\n0.25 Is short\n10 Says why");
        var record = DecisionLab.of(SCENARIO, "A", "B", items)
                .check(DecisionLab.RECORD)
                .orElseThrow();
        assertThat(record.rubric())
                .extracting(RubricItem::line)
                .containsExactly("4.5 Names the witness", "0.25 Is short", "10 Says why");
        assertThat(record.points()).isEqualTo(14);
        assertThatThrownBy(() -> DecisionLab.rubric("0 Nothing")).isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> DecisionLab.rubric("1,000 Ambiguous")).isInstanceOf(ProblemException.class);
    }

    @Test
    void itIsReadAgainFromTheFilesThatWereKept() {
        assertThat(LabLibrary.kept(lab.id(), lab.source().files()).hash()).isEqualTo(lab.hash());
        assertThat(DecisionLab.of(SCENARIO, "Ann's {{site}}", "Another story", RUBRIC)
                        .id())
                .isNotEqualTo(lab.id());
    }

    @Test
    void aLineOfTheRubricWithoutPointsIsNamed() {
        assertThatThrownBy(() -> DecisionLab.rubric("4 Names the need\nSays why"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("Line 2 of the rubric has no points: “Says why”.");
        assertThatThrownBy(() -> DecisionLab.rubric(" \n")).hasMessageContaining("The rubric is empty.");
    }

    @Test
    void whatNothingAnswersIsNotGiven() {
        var hopeless = Scenario.of(
                "x.yaml",
                "format: faultline/scenario/1\nneeds: { siteDisaster: yes }\nhave: { secondSite: no, azure: no }");
        assertThatThrownBy(() -> DecisionLab.of(hopeless, "A", "B", RUBRIC))
                .hasMessageContaining("No technology meets the requirements of this scenario");
    }
}
