package io.faultline;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.TopicVerdict;
import io.faultline.planning.search.Assessor;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Screens, records, JSON and runbooks read a [DesignResult] and decide nothing about it.
@NullMarked
@Tag("long")
@Tag("essential")
class RenderersArchitectureTest {

    private static final String[] DECIDING = {"io.faultline.planning.assessment..", "io.faultline.planning.search.."};
    private static final String DESIGN = "io.faultline.planning.design..";
    private static final String REPORT = "io.faultline.planning.report";
    private static final String RUNBOOK = "io.faultline.planning.runbook";
    private static final String UI = "io.faultline.ui";

    private static final Set<String> HOLDERS =
            Set.of(DesignResult.class.getName(), RequirementVerdict.class.getName(), TopicVerdict.class.getName());

    private static final ArchRule NO_ASSESSMENT =
            noClasses().should().dependOnClassesThat(resideInAnyPackage(DECIDING));

    private static final ArchRule NO_DESIGN = noClasses()
            .should()
            .dependOnClassesThat(resideInAPackage(DESIGN)
                    .and(describe(
                            "not enums", (JavaClass type) -> !type.reflect().isEnum())));

    /// The verdict before the failure sweep and the requested purchases.
    private static final ArchRule ONLY_FINAL_VERDICTS = noClasses()
            .should()
            .accessTargetWhere(describe(
                    "a verdict that is not final",
                    (JavaAccess<?> access) ->
                            HOLDERS.contains(access.getTargetOwner().getName())
                                    && Set.of("state", "count").contains(access.getName())));

    private static final JavaClasses RENDERERS = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(REPORT, RUNBOOK, UI);

    @Test
    void noRendererAssessesOrSearches() {
        NO_ASSESSMENT.check(RENDERERS);
    }

    /// A runbook builds the hosts of the design in the simulator.
    @Test
    void onlyRunbooksReadTheDesignItself() {
        NO_DESIGN.check(RENDERERS.that(not(resideInAPackage(RUNBOOK + ".."))));
    }

    /// JSON keeps the released key `verdict`.
    @Test
    void everyRendererShowsTheFinalVerdict() {
        ONLY_FINAL_VERDICTS.check(RENDERERS.that(not(resideInAPackage(REPORT + ".json"))));
    }

    @Test
    void aRendererThatDecidesViolatesEachRule() {
        JavaClasses deciding = new ClassFileImporter().importClasses(DecidingRenderer.class);

        assertThat(List.of(NO_ASSESSMENT, NO_DESIGN, ONLY_FINAL_VERDICTS))
                .allMatch(rule -> rule.evaluate(deciding).hasViolation());
    }

    static final class DecidingRenderer {

        String render(Assessor assessor, Scenario scenario) {
            DesignResult result = assessor.assess(scenario).recommended();
            return result.state() + " on " + result.design().hosts().size() + " hosts";
        }
    }
}
