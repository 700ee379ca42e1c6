package io.faultline.planning.whatif.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.quorum.FailureResult.Cause;
import io.faultline.planning.whatif.quorum.FailureResult.Outcome;
import io.faultline.planning.whatif.quorum.FailureResult.State;
import io.faultline.planning.whatif.quorum.FailureResult.Voter;
import io.faultline.source.ProblemException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The outcomes of failures, against Microsoft's survival tables and cases that were worked out from its rules.
@NullMarked
class QuorumQuestionTest {

    private static final WhatIfRules RULES = WhatIfRules.of(Advisor.shipped());
    private static final String TWO_ROOMS = "nodes=2&nodes-b=2&";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes=2&witness=disk&fail=link          | RUNS  | 2 of 3
            nodes=3&witness=none&fail=link          | RUNS  | 2 of 3
            nodes=4&witness=cloud&fail=link,witness | STOPS | 2 of 5
            """)
    void aFailedLinkSplitsTheNodesOfOneRoom(String query, Outcome outcome, String votes) {
        FailureResult result = answer(query).result();

        assertThat(result.outcome()).isEqualTo(outcome);
        assertThat(result.votesText()).isEqualTo(votes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            witness-location=room-a&fail=room-a                      | STOPS   | CLUSTER_QUORUM | 2 of 5      | Stops
            witness-location=room-a&fail=room-b                      | RUNS    | NONE           | 3 of 5      | Keeps running
            witness-location=room-a&fail=link                        | RUNS    | NONE           | 3 of 5      | Keeps running in room A
            witness-location=third&fail=room-a                       | RUNS    | NONE           | 3 of 5      | Keeps running
            witness-location=third&fail=room-b                       | RUNS    | NONE           | 3 of 5      | Keeps running
            witness-location=third&fail=link                         | RUNS    | NONE           | 3 of 5      | Keeps running in one room
            witness=cloud&preferred-site=room-b&fail=link            | RUNS    | NONE           | 3 of 5      | Keeps running in one room
            witness=none&preferred-site=room-b&fail=link             | RUNS    | NONE           | 2 of 3      | Keeps running in room B
            witness=cloud&fail=room-b&fail=HV01                      | RUNS    | NONE           | 2 of 3      | Keeps running
            witness=cloud&fail=room-b,HV01                           | STOPS   | CLUSTER_QUORUM | 2 of 5      | Stops
            witness=cloud&fail=HV03                                  | RUNS    | NONE           | 4 of 5      | Keeps running
            witness=cloud&fail=witness                               | RUNS    | NONE           | 4 of 5      | Keeps running
            witness=cloud&fail=link,witness                          | STOPS   | CLUSTER_QUORUM | 2 of 5      | Stops
            witness=none&fail=room-a                                 | DEPENDS | CLUSTER_QUORUM | 1 or 2 of 3 | 50/50
            witness=none&fail=room-b&fail=HV01                       | DEPENDS | CLUSTER_QUORUM | at worst 1 of 3      | Only by chance
            witness=none&preferred-site=room-a&fail=room-b           | RUNS    | NONE           | 2 of 3      | Keeps running
            witness=none&preferred-site=room-a&fail=room-a           | STOPS   | CLUSTER_QUORUM | 1 of 3      | Stops
            witness=cloud&san-location=room-a&fail=room-a            | STOPS   | STORAGE        | 3 of 5      | VMs stop: no SAN
            witness=cloud&san-location=room-a&fail=room-b            | RUNS    | NONE           | 3 of 5      | Keeps running
            witness=cloud&san-location=room-a&fail=link              | DEPENDS | STORAGE        | 3 of 5      | 50/50
            witness=cloud&storage=s2d&fail=room-a&fail=HV03          | RUNS    | NONE           | 2 of 3      | Keeps running
            witness=cloud&resiliency=two-way-mirror&fail=room-a      | RUNS    | NONE           | 3 of 5      | Keeps running
            witness=cloud&resiliency=two-way-mirror&fail=HV01,HV03   | STOPS   | RESILIENCY     | 3 of 5      | VMs stop: volumes offline
            witness-location=room-a&no-vote=HV03,HV04&fail=room-b    | RUNS    | NONE           | 3 of 3      | Keeps running
            """)
    void twoRoomsOfTwoNodes(String query, Outcome outcome, Cause cause, String votes, String label) {
        FailureResult result = answer(TWO_ROOMS + query).result();

        assertThat(result.outcome()).isEqualTo(outcome);
        assertThat(result.cause()).isEqualTo(cause);
        assertThat(result.votesText()).isEqualTo(votes);
        assertThat(result.label()).isEqualTo(label);
    }

    /// The tables of "Understanding cluster and pool quorum". For a pool without a witness, the table says No where
    /// the cluster's own quorum is left to chance. It also says No to two failures in sequence of four such nodes,
    /// although its worked example keeps that pool online; the answer follows the example.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            san | 2  | none  | DEPENDS | STOPS   | STOPS
            san | 2  | cloud | RUNS    | STOPS   | STOPS
            san | 3  | none  | RUNS    | DEPENDS | STOPS
            san | 3  | cloud | RUNS    | RUNS    | STOPS
            san | 4  | none  | RUNS    | RUNS    | DEPENDS
            san | 4  | cloud | RUNS    | RUNS    | RUNS
            san | 5  | none  | RUNS    | RUNS    | RUNS
            san | 6  | none  | RUNS    | RUNS    | RUNS
            s2d | 2  | none  | DEPENDS | STOPS   | STOPS
            s2d | 2  | cloud | RUNS    | STOPS   | STOPS
            s2d | 3  | none  | RUNS    | STOPS   | STOPS
            s2d | 3  | cloud | RUNS    | STOPS   | STOPS
            s2d | 4  | none  | RUNS    | RUNS    | DEPENDS
            s2d | 4  | cloud | RUNS    | RUNS    | RUNS
            s2d | 5  | none  | RUNS    | RUNS    | RUNS
            s2d | 16 | cloud | RUNS    | RUNS    | RUNS
            """)
    void microsoftsSurvivalTables(
            String storage, int nodes, String witness, Outcome one, Outcome inSequence, Outcome atOnce) {
        String cluster = "storage=" + storage + "&nodes=" + nodes + "&witness=" + witness;

        assertThat(List.of("&fail=HV01", "&fail=HV01&fail=HV02", "&fail=HV01,HV02"))
                .map(failures -> answer(cluster + failures).result().outcome())
                .containsExactly(one, inSequence, atOnce);
    }

    @Test
    void theExampleShowsEveryVoteAndTheBetterWitness() {
        QuorumAnswer answer = new QuorumQuestion().answer(new QuorumQuestion().example(), RULES);

        assertThat(answer.result().nodes())
                .map(Voter::state)
                .containsExactly(State.DOWN, State.DOWN, State.STOPPED, State.STOPPED);
        assertThat(answer.result().nodes()).map(Voter::counted).containsExactly(false, false, true, true);
        assertThat(answer.result().witness()).map(Voter::state).contains(State.DOWN);
        assertThat(answer.details())
                .map(line -> line.replaceAll(" {2,}", " | "))
                .contains(
                        "Failure | Witness in room A | Third location (recommended)",
                        "Room A | Stops, 2 of 5 votes | Keeps running, 3 of 5 votes",
                        "Room B, later one node | Keeps running, 2 of 3 votes | Keeps running, 2 of 3 votes");
        assertThat(answer.witnessAdvice()).contains("outside both rooms", "A file share works as well in a third room");
        assertThat(answer.trace())
                .map(Check::rule)
                .startsWith("DQU-008", "DQU-003")
                .doesNotContain("DQU-004");
        assertThat(answer.json().at("/result/votes").toString()).isEqualTo("{\"left\":2,\"total\":5,\"required\":3}");
        assertThat(answer.json().at("/configurations/1/cluster/witnessLocation").toString())
                .isEqualTo("\"third\"");
    }

    @Test
    void anUnsupportedChoiceIsJudgedAndKept() {
        QuorumAnswer answer = answer("nodes=2&storage=s2d&witness=disk");

        assertThat(answer.table().columns())
                .map(FailureTable.Column::title)
                .containsExactly("Disk witness", "Cloud witness");
        assertThat(answer.table().columns())
                .map(FailureTable.Column::recommended)
                .containsExactly(false, true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DQU-008 | nodes=2&witness=cloud&fail=HV01
            DQU-008 | nodes=4&witness=cloud
            DQU-009 | nodes=3&witness=cloud&storage=s2d&fail=HV01&fail=HV02
            DQU-010 | nodes=7&witness=cloud&storage=s2d&fail=HV01,HV02,HV03
            DQU-011 | nodes=2&nodes-b=2&witness=cloud&san-location=room-a&fail=room-a
            DQU-012 | nodes=2&witness-location=cluster
            DQU-001 | nodes=2&witness=disk&storage=s2d
            DQU-002 | nodes=2&witness=none
            DQU-003 | nodes=2&nodes-b=2&witness-location=room-a
            DQU-004 | nodes=3&nodes-b=2&witness=cloud
            DQU-006 | nodes=3
            DQU-007 | nodes=3
            DST-002 | nodes=2&nodes-b=2&storage=s2d&windows=2022
            """)
    void disablingTheDecidingRuleMakesTheAnswerUnknown(String rule, String query) {
        QuorumAnswer answer = new QuorumQuestion().answer(WhatIfValues.parse(query), RULES.withOff(List.of(rule)));

        assertThat(answer.headline()).isEqualTo("Unknown: rule " + rule + " is disabled.");
        assertThat(answer.trace().getFirst().rule()).isEqualTo(rule);
        assertThat(answer.result().outcome() == Outcome.UNKNOWN)
                .isEqualTo(query.contains("fail") || rule.equals("DQU-008"));
        assertThat(answer(query).headline()).doesNotContain("Unknown");
    }

    @Test
    void aDisabledRuleThatDoesNotDecideTheFailureOnlyRemovesItsAdvice() {
        QuorumAnswer answer =
                new QuorumQuestion().answer(new QuorumQuestion().example(), RULES.withOff(List.of("DQU-003")));

        assertThat(answer.headline())
                .startsWith("If room A fails, the cluster stops")
                .doesNotContain("third location");
        assertThat(answer.table().columns()).noneMatch(FailureTable.Column::recommended);
    }

    @Test
    void aScenarioWithoutAzureIsNotOfferedACloudWitness() {
        var rules = new WhatIfRules(
                Advisor.shipped(),
                Scenario.of(
                        "test.yaml",
                        "format: faultline/scenario/1\nneeds: {unplannedHostFailure: yes}\nhave: {azure: no}"));
        WhatIfValues values = WhatIfValues.parse(TWO_ROOMS + "witness=none");

        assertThat(new QuorumQuestion().answer(values, rules).headline())
                .contains("a file share in a third location")
                .doesNotContain("cloud");
        assertThat(new QuorumQuestion()
                        .answer(values, WhatIfRules.of(Advisor.shipped()))
                        .headline())
                .contains("a cloud witness");
    }

    @Test
    void thePolicyRulesOutAWitnessType() {
        var rules = new WhatIfRules(
                Advisor.shipped(),
                Scenario.of(
                        "test.yaml",
                        "format: faultline/scenario/1\nneeds: {unplannedHostFailure: yes}\npolicy: {allowCloudServices: no}"));

        assertThat(new QuorumQuestion()
                        .answer(WhatIfValues.parse(TWO_ROOMS + "witness=cloud"), rules)
                        .headline())
                .startsWith("The policy allows no cloud services")
                .endsWith("use a file share in a third location.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes=0                           | nodes   | from 1 to 64
            nodes=two                         | nodes   | from 1 to 64
            nodes=40&nodes-b=25               | nodes-b | one cluster
            witness=usb                       | witness | none, disk, file-share, cloud
            nodes=4&fail=HV05                 | fail    | HV01 to HV04, room-a, link.
            nodes=4&witness=none&fail=witness | fail    | HV01 to HV04, room-a, link.
            nodes=2&fail=room-b               | fail    | nodes in room B
            nodes=2&no-vote=HV01,HV02         | no-vote | at least one node
            """)
    void badValuesAreReportedAtTheirOption(String query, String option, String suggestion) {
        assertThatThrownBy(() -> answer(query)).isInstanceOfSatisfying(ProblemException.class, thrown -> {
            assertThat(thrown.problems().getFirst().file()).isEqualTo(option);
            assertThat(thrown.problems().getFirst().maybe()).contains(suggestion);
        });
    }

    @ParameterizedTest
    @CsvSource({"HV01+witness", "hv1%2BWitness", "'witness, node 1'"})
    void aStepIsReadInTheSpellingsThatPeopleType(String text) {
        assertThat(FailureStep.texts(answer("nodes=3&fail=" + text).result().steps()))
                .containsExactly("HV01+witness");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes=3&storage=s2d&fail=HV01%2BHV02               | neither a witness nor forced quorum | force quorum on
            nodes=3&storage=s2d&fail=HV01&fail=HV02            | the S2D pool loses quorum           | 0 of 1
            nodes=3&storage=s2d&witness=cloud&fail=HV01%2BHV02 | neither a witness nor forced quorum | force quorum on
            nodes=3&storage=san&witness=cloud&fail=HV01%2BHV02 | force quorum on a remaining node    | pool
            """)
    void forcingQuorumIsAdvisedOnlyIfTheStorageSurvives(String query, String said, String notSaid) {
        assertThat(answer(query).headline()).contains(said).doesNotContain(notSaid);
    }

    @Test
    void aClusterWithoutAWitnessHasNoResultForTheWitnessFailing() {
        FailureTable table = answer("nodes=2&witness=cloud").table();

        assertThat(table.findResult(table.rows().getLast(), 0)).isPresent();
        assertThat(table.findResult(table.rows().getLast(), 1)).isEmpty();
        assertThat(table.findResult(table.rows().getFirst(), 1)).isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            witness=cloud&witness-location=room-a          | witness=file-share&witness-location=room-a | Witness location
            nodes=4&san-location=room-a                    | nodes-b=2&san-location=room-a              | SAN location
            nodes-b=2&storage=s2d&san-location=room-a      | nodes-b=2&storage=san&san-location=room-a  | SAN location
            storage=san&resiliency=two-way-mirror          | storage=s2d&resiliency=two-way-mirror      | esiliency
            nodes=4&preferred-site=room-a                  | nodes-b=2&preferred-site=room-a            | Preferred site
            """)
    void aValueThatDoesNotApplyIsNamed(String unused, String used, String label) {
        assertThat(answer(unused).assumptions()).containsSubsequence("Does not apply here: ", label);
        assertThat(answer(used).assumptions()).doesNotContain("Does not apply");
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3, false", "4, false"})
    void onlyTwoNodesMustNotLoseTheWitnessWithANode(int nodes, boolean warned) {
        String purpose = answer("witness=cloud&nodes=" + nodes).witnessPurpose();
        assertThat(purpose.contains("must not fail with a node")).isEqualTo(warned);
    }

    private static QuorumAnswer answer(String query) {
        return new QuorumQuestion().answer(WhatIfValues.parse(query), RULES);
    }

    @Test
    void aVoteThatChanceDecidesIsNotReportedAsMissing() {
        QuorumAnswer answer = new QuorumQuestion().answer(WhatIfValues.parse("nodes=2&witness=none&fail=HV01"), RULES);

        assertThat(QuorumReport.lines(answer)).contains("Up or stopped: HV02");
    }
}
