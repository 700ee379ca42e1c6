package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.Sweep;
import io.faultline.advisor.drools.FactModel;
import io.faultline.advisor.library.RuleFinding;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.advisor.lint.RuleForm;
import io.faultline.advisor.lint.RuleLint;
import io.faultline.advisor.lint.RuleSpace;
import io.faultline.ledger.Facts;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.source.ProblemException;
import io.faultline.testing.ReleasedFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// The complete `rules` folders of earlier releases take over, unmodified or edited. Mutants are left to `lint rules`.
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedLibrariesTest {

    private static final int SCENARIOS = 500;
    /// As many as `lint rules` draws. Some rules of d2f01924 fire in none of the first 500.
    private static final int LINT_SCENARIOS = 4_000;
    private static final String SYNCHRONOUS_COPIES = "targets/less-than-an-interval-asks-for-synchronous-copies";
    private static final String FURTHER_ANSWER = "others/what-a-further-answer-promises";

    private Path firstFolder = Path.of("");
    private Path secondFolder = Path.of("");
    private Advisor first = Advisor.shipped();
    private Advisor second = Advisor.shipped();
    private Advisor third = Advisor.shipped();
    private Advisor fourth = Advisor.shipped();
    private Advisor fifth = Advisor.shipped();
    private Advisor sixth = Advisor.shipped();

    @BeforeAll
    void extractReleases(@TempDir Path directory) throws IOException {
        firstFolder = ReleasedFolders.extract("51d5e79", "rules", directory);
        secondFolder = ReleasedFolders.extract("2caa9699", "rules", directory);
        first = Advisor.of(RuleLibrary.in(firstFolder));
        second = Advisor.of(RuleLibrary.in(secondFolder));
        third = Advisor.of(RuleLibrary.in(ReleasedFolders.extract("d2f01924", "rules", directory)));
        fourth = Advisor.of(RuleLibrary.in(ReleasedFolders.extract("0b365305", "rules", directory)));
        fifth = Advisor.of(RuleLibrary.in(ReleasedFolders.extract("06b16967", "rules", directory)));
        sixth = Advisor.of(RuleLibrary.in(ReleasedFolders.extract("d440a997", "rules", directory)));
    }

    @Test
    void allFoldersTakeOverWithTheirOwnFactModel() {
        assertThat(first.library().rules()).hasSize(242);
        assertThat(RuleLint.failures(first)).isEmpty();
        assertThat(first.library().rules()).allMatch(rule -> first.compiled().model(rule.id()) == FactModel.V1);

        assertThat(second.library().rules()).hasSize(389);
        assertThat(RuleLint.failures(second)).isEmpty();
        assertThat(second.compiled().oldestModel()).isEqualTo(FactModel.V2);

        assertThat(third.library().rules()).hasSize(395);
        assertThat(RuleLint.failures(third)).isEmpty();
        assertThat(third.compiled().oldestModel()).isEqualTo(FactModel.V3);
        assertThat(fourth.library().rules()).hasSize(487);
        assertThat(RuleLint.failures(fourth)).isEmpty();
        assertThat(fourth.compiled().oldestModel()).isEqualTo(FactModel.V4);
        assertThat(fifth.library().rules()).hasSize(538);
        assertThat(RuleLint.failures(fifth)).isEmpty();
        assertThat(RuleLint.outdatedCopies(fifth.library())).singleElement().matches(RuleFinding::warning);
        assertThat(fifth.compiled().oldestModel()).isEqualTo(FactModel.V5);

        assertThat(sixth.library().rules()).hasSize(567);
        assertThat(RuleLint.failures(sixth)).isEmpty();
        assertThat(sixth.compiled().oldestModel()).isEqualTo(FactModel.V6);
    }

    @Test
    void theScenarioSpaceGivesOnlyWarnings() {
        assertThat(RuleSpace.check(first, SCENARIOS))
                .allMatch(RuleFinding::warning)
                .anyMatch(finding -> finding.problem().message().contains("plannedSiteMove"));
        assertThat(RuleSpace.check(second, SCENARIOS)).allMatch(RuleFinding::warning);
        assertThat(List.of(third, fourth, fifth, sixth))
                .flatMap(advisor -> RuleSpace.check(advisor, Sweep.of(100, LINT_SCENARIOS)))
                .filteredOn(finding -> Sweep.EXHAUSTIVE || !finding.code().equals("R050"))
                .allMatch(RuleFinding::warning);
    }

    @Test
    void theShippedDesignRulesJudgeTheirDesigns() {
        String have = "windows: 2022, hosts: 3, hostCores: 16, sharedStorage: yes, spareMemoryForOneHost: yes, vcpus: ";
        for (Advisor advisor : List.of(first, second, third, fourth, fifth, sixth)) {
            Assessor assessor = new Assessor(advisor);
            assertThat(assessor.assess(scenario("unplannedHostFailure: yes", have + 128))
                            .recommended()
                            .state())
                    .isEqualTo(VerdictState.MET);
            assertThat(assessor.assess(scenario("unplannedHostFailure: yes", have + 129))
                            .recommended()
                            .changes())
                    .singleElement()
                    .satisfies(change ->
                            assertThat(change.causes().getFirst().rule()).isEqualTo("DCU-001"));
            assertThat(advisor.library().ids()).contains("DCU-001", "FC-014");
        }
    }

    @Test
    void theirFormAndSourcesAreStillValid() {
        Facts facts = Facts.load();
        for (Advisor advisor : List.of(first, second, third, fourth, fifth, sixth)) {
            assertThat(advisor.library().rules())
                    .flatMap(rule -> RuleForm.check(rule, facts))
                    .isEmpty();
        }
    }

    @Test
    void rulesOfTheFirstReleaseSeeOffersAsTheyWere() {
        Advice advice = first.review(scenario("siteDisaster: { rpo: 10m }", "windows: 2012, secondSite: yes"));

        assertThat(advice.advises(Technology.HYPER_V_REPLICA)).isTrue();
        assertThat(advice.sentences())
                .anyMatch(sentence -> sentence.rule().equals("HR-013"))
                .noneMatch(sentence ->
                        sentence instanceof Line line && !line.technology().isFounding());
        assertThat(advice.option(Technology.HYPER_V_REPLICA).promises())
                .singleElement()
                .satisfies(promise -> assertThat(promise.claim().rpo().words()).isEqualTo("5 min"));
    }

    @Test
    void aRuleOfTheFirstReleaseJoinsTheShippedRules(@TempDir Path folder) throws IOException {
        copy(firstFolder, SYNCHRONOUS_COPIES, folder);
        Advisor advisor = Advisor.of(RuleLibrary.in(folder));
        Scenario scenario = scenario("siteDisaster: { rpo: 0s }", "secondSite: yes");

        // The old TG-015 reports only without the offer of Storage Replica; the shipped FA-012 reports only with it.
        assertThat(advisor.review(scenario).sentences().map(Sentence::rule))
                .containsOnlyOnce("TG-015")
                .contains("FA-012");
        assertThat(advisor.compiled()
                        .judge(advisor.compiled().facts(scenario), Set.of("TG-015", "FA-012"))
                        .muted())
                .containsExactly("FA-012", "TG-015");
    }

    @Test
    void anEditedFolderOfTheFirstReleaseMayContainLaterRules(@TempDir Path folder) throws IOException {
        String fixedInterval = "replica/on-2012-the-interval-is-fixed";
        copy(firstFolder, SYNCHRONOUS_COPIES, folder);
        copy(firstFolder, fixedInterval, folder);
        copy(secondFolder, FURTHER_ANSWER, folder);
        Files.write(folder.resolve("index.txt"), List.of(SYNCHRONOUS_COPIES, fixedInterval, FURTHER_ANSWER));
        Path edited = folder.resolve(fixedInterval + ".drl");
        Files.writeString(edited, Files.readString(edited).replace("HR-013", "XX-001"));
        Path suite = folder.resolve(fixedInterval + ".suite.yaml");
        Files.writeString(suite, Files.readString(suite).replace("HR-013", "XX-001"));

        Advisor advisor = Advisor.of(RuleLibrary.in(folder));

        assertThat(RuleLint.failures(advisor)).isEmpty();
        assertThat(advisor.compiled().model("XX-001")).isEqualTo(FactModel.V1);
        assertThat(advisor.compiled().model("FA-012")).isEqualTo(FactModel.V2);
    }

    @Test
    void aDeclaredModelIsNotInferred(@TempDir Path folder) throws IOException {
        copy(firstFolder, SYNCHRONOUS_COPIES, folder);
        Files.write(folder.resolve("index.txt"), List.of(SYNCHRONOUS_COPIES));

        declare(folder, 1);
        assertThat(RuleLint.failures(Advisor.of(RuleLibrary.in(folder)))).isEmpty();
        declare(folder, 3);
        assertThat(RuleLint.failures(Advisor.of(RuleLibrary.in(folder))))
                .extracting(RuleFinding::code)
                .containsOnly("R041");
        declare(folder, 99);
        assertThatThrownBy(() -> RuleLibrary.in(folder))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("library.yaml:2")
                .hasMessageContaining("later release");
    }

    @Test
    void suitesThatPassWithBothModelsGetTheLaterOne(@TempDir Path folder) throws IOException {
        String anyModel = "replica/the-line-must-carry-what-is-written";
        copy(firstFolder, anyModel, folder);
        Files.write(folder.resolve("index.txt"), List.of(anyModel));

        assertThat(Advisor.of(RuleLibrary.in(folder)).compiled().oldestModel()).isEqualTo(FactModel.V2);
    }

    private static void declare(Path folder, int model) throws IOException {
        Files.writeString(folder.resolve("library.yaml"), "format: faultline/rules/1\nfactModel: " + model + "\n");
    }

    private static Scenario scenario(String needs, String have) {
        return Scenario.of("test", "format: faultline/scenario/1\nneeds: { " + needs + " }\nhave: { " + have + " }\n");
    }

    private static void copy(Path from, String name, Path to) throws IOException {
        Files.createDirectories(to.resolve(name).getParent());
        for (String extension : List.of(".drl", ".md", ".suite.yaml")) {
            Files.copy(from.resolve(name + extension), to.resolve(name + extension));
        }
    }
}
