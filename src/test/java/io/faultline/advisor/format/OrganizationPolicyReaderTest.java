package io.faultline.advisor.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrganizationPolicyReaderTest {

    private static Schema schema(String name) throws IOException {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(Files.readString(Path.of("src/main/resources/schema", name + ".schema.json")));
    }

    @Test
    void theExampleOfTheManualHasEveryKeyAndSurvivesInAScenario() throws IOException {
        String text = Files.readString(Path.of("src/docs/policies.md")).split("```(yaml)?", -1)[1];
        var file = OrganizationPolicyReader.read("p.yaml", text);
        Scenario scenario = new Scenario("", Map.of(), Holdings.NEW, List.of())
                .withPolicy(file.policy())
                .withExemptions(file.exemptions())
                .withAssessmentDate(LocalDate.of(2027, 6, 30))
                .withOff(List.of("FC-014", "FC-040"));

        assertThat(PolicyText.values(file.policy())).containsOnlyKeys(OrganizationPolicyReader.KEYS);
        assertThat(file.policy().describe()).hasSize(14).startsWith("N+2", "20% headroom", "at most 4 vCPUs per core");
        assertThat(scenario.exemptions()).containsAll(file.exemptions());
        assertThat(scenario.off()).containsExactly("FC-014", "FC-040");
        assertThat(scenario.withAssessmentDate(LocalDate.of(2027, 7, 1)).off()).containsExactly("FC-014");
        assertThat(Scenario.of("saved", ScenarioText.of(scenario))).isEqualTo(scenario);
        assertThat(schema("scenario").validate(ScenarioText.of(scenario), InputFormat.YAML))
                .isEmpty();
        assertThat(schema("policy").validate(text, InputFormat.YAML)).isEmpty();
        assertThat(schema("policy").validate(text.replace("N+2", "9"), InputFormat.YAML))
                .isNotEmpty();
    }

    @Test
    void aSavedPolicyOpensAsTheSame() throws IOException {
        List<RuleExemption> exceptions = List.of(
                new RuleExemption("DPO-005", "It's planned: #12", Optional.of(LocalDate.of(2027, 6, 30)), "PROD, 'A'"));
        for (OrganizationPolicy policy : ExamplePolicies.ALL) {
            String text = PolicyText.file(policy, exceptions);

            assertThat(OrganizationPolicyReader.read("p.yaml", text))
                    .isEqualTo(new OrganizationPolicyReader.PolicyFile(policy, exceptions));
            assertThat(schema("policy").validate(text, InputFormat.YAML)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "minimumS2dNodes: 17",
                "minimumS2dNodes: 1",
                "maximumRoundTrip: fast",
                "forbiddenArchitectures: [s2d]",
                "needs: { noExternalSan: yes }",
                "needs: { siteDisaster: unknown }",
                "needs: { siteDisaster: { rpo: unknown } }",
                "needs: { siteDisaster: { rpo: } }",
                "needs: { siteDisaster: }"
            })
    void aLimitThatCannotBeEnforcedIsRefused(String limit) {
        assertThatThrownBy(() -> OrganizationPolicyReader.read("p.yaml", "format: faultline/policy/1\n" + limit))
                .hasMessageContaining("p.yaml:2");
    }

    @Test
    void aScenarioIsNotAPolicy() {
        assertThatThrownBy(() -> OrganizationPolicyReader.read("s.yaml", "format: faultline/scenario/1\nneeds: {}"))
                .hasMessageContaining("is not that of a policy")
                .hasMessageNotContaining("needs");
    }
}
