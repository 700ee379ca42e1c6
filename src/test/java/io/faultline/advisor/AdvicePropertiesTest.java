package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Option.Fit;
import io.faultline.advisor.format.AdviceJson;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.advisor.lint.ScenarioSpace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What holds of every advice, over scenarios that nobody chose.
@SuppressWarnings("NullAway.Init")
@Tag("long")
class AdvicePropertiesTest {

    private static final int MANY = Sweep.of(120, 400);
    private static final List<Integer> STRICTER = List.of(86_400, 14_400, 3_600, 900, 600, 300, 240, 60, 30, 29, 10, 0);

    private static Advisor advisor;
    private static List<Advice> reviewed;

    @BeforeAll
    static void review() {
        advisor = Advisor.shipped().warm();
        reviewed = scenarios(MANY).map(advisor::review).toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"UNPLANNED_HOST_FAILURE", "SITE_DISASTER"})
    void aStricterRpoNeverLeadsToATechnologyThatLosesMore(Need need) {
        scenarios(MANY / 6).forEach(scenario -> stricter(scenario, need, Demand::withRpo, Claim::rpo));
    }

    @ParameterizedTest
    @EnumSource(names = {"UNPLANNED_HOST_FAILURE", "SITE_DISASTER"})
    void aStricterRtoNeverLeadsToATechnologyThatIsBackLater(Need need) {
        scenarios(MANY / 6).forEach(scenario -> stricter(scenario, need, Demand::withRto, Claim::rto));
    }

    /// What is met goes down with what is asked, and once nothing meets it, nothing meets less.
    private static void stricter(
            Scenario scenario, Need need, BiFunction<Demand, Duration, Demand> asked, Function<Claim, Range> claimed) {
        Duration before = Duration.ofDays(365);
        boolean met = true;
        for (int seconds : STRICTER) {
            Duration limit = Duration.ofSeconds(seconds);
            Advice advice = advisor.review(with(scenario, asked.apply(demand(scenario, need), limit)));
            Optional<Duration> least = claim(advice, need).map(claimed).map(Range::least);
            String text = limit + " asked in\n" + ScenarioText.of(scenario);
            assertThat(met || least.isEmpty()).as(text).isTrue();
            met = least.isPresent();
            assertThat(least.orElse(Duration.ZERO))
                    .as(text)
                    .isLessThanOrEqualTo(before)
                    .isLessThanOrEqualTo(limit);
            before = least.orElse(before);
        }
    }

    /// What drives hold is good or bad by what is wanted of them: little, here. To want nothing of them is no answer
    /// that was forgotten, and one cluster over both sites, or new hosts, are another design and no better answer.
    @Test
    void toForgetAGoodAnswerNeverImprovesAnything() {
        scenarios(Sweep.of(6, MANY / 6)).map(AdvicePropertiesTest::modest).forEach(drawn -> {
            Advice asDrawn = advisor.review(drawn);
            for (String question : Goods.questions()) {
                if (List.of("usableCapacity", "stretched", "newHosts").contains(question)) {
                    continue;
                }
                Scenario known = have(drawn, have -> Goods.known(have, question));
                Scenario forgotten = have(known, have -> Goods.forgotten(have, question));
                Advice before = known.equals(drawn) ? asDrawn : advisor.review(known);
                Advice after = advisor.review(forgotten);
                for (Need need : known.wanted()) {
                    assertThat(best(after, need))
                            .as("%s without %s in%n%s", need, question, ScenarioText.of(known))
                            .isGreaterThanOrEqualTo(best(before, need));
                }
                assertThat(after.options()).extracting(Option::fit).isSorted();
            }
        });
    }

    /// What is told can only be known to be bad; then the answer that it spoils says so.
    @Test
    void whatMakesAnAnswerWorseIsSaid() {
        scenarios(MANY / 10).forEach(told -> {
            Advice after = advisor.review(told);
            for (String question : Goods.questions()) {
                if (question.equals("stretched") || !Goods.isKnown(told.have(), question)) {
                    continue;
                }
                Advice before = advisor.review(have(told, have -> Goods.forgotten(have, question)));
                for (Need need : told.wanted()) {
                    Cell best = before.design().carried().get(need);
                    if (best == null || isAnswered(after, need) && !isAnswered(before, need)) {
                        continue; // what only stood in steps back
                    }
                    Technology technology = best.option().technology();
                    if (!after.option(technology).meets(need)) {
                        assertThat(inTheWay(after, technology))
                                .as(
                                        "%s for %s, once %s is told in%n%s",
                                        technology, need, question, ScenarioText.of(told))
                                .isNotEqualTo(inTheWay(before, technology));
                    }
                }
            }
        });
    }

    private static List<String> inTheWay(Advice advice, Technology technology) {
        Option option = advice.option(technology);
        return Stream.concat(
                        option.blockedBy().stream(),
                        option.prerequisites().stream()
                                .filter(one -> one.met() == Told.NO)
                                .map(Prerequisite::line))
                .map(Line::text)
                .toList();
    }

    @Test
    void namesAndTheOrderOfListsChangeNothing() {
        reviewed.forEach(advice -> {
            Scenario other = have(
                    renamed(advice.scenario()),
                    have -> have.with(ScenarioField.PROCESSORS, shuffled(have.answer(ScenarioField.PROCESSORS))));
            assertThat(words(advisor.review(other))).isEqualTo(words(advice));
        });
    }

    @Test
    void everySentenceHasARuleWithACardInputsAndASource() {
        reviewed.stream().flatMap(Advice::sentences).forEach(one -> {
            assertThat(advisor.library().card(one.rule())).as(one.text()).isPresent();
            assertThat(one.inputs()).as(one.text()).isNotEmpty();
            assertThat(one.source()).as(one.text()).startsWith("https://");
        });
    }

    @Test
    void whatIsNotInTheDesignSaysWhy() {
        reviewed.stream()
                .filter(advice -> !advice.scenario().wanted().isEmpty())
                .forEach(advice -> advice.options().stream()
                        .filter(option -> !advice.design().has(option.technology()))
                        .forEach(option -> assertThat(against(option))
                                .as("%s in%n%s", option.technology(), ScenarioText.of(advice.scenario()))
                                .isNotEmpty()));
    }

    @Test
    void eachNeedIsCarriedOrUnmetAndByNothingThatIsStopped() {
        reviewed.forEach(advice -> {
            Design design = advice.design();
            List<Need> both = new ArrayList<>(design.carried().keySet());
            both.addAll(design.unmet());
            assertThat(both)
                    .containsExactlyInAnyOrderElementsOf(
                            Workloads.together(advice.scenario()).wanted());
            assertThat(design.carried().values()).allSatisfy(cell -> {
                assertThat(cell.lines())
                        .extracting(Line::kind)
                        .containsAnyOf(Line.Kind.ANSWERS, Line.Kind.STANDS_IN)
                        .doesNotContain(Line.Kind.STOPS, Line.Kind.LACKS);
                assertThat(cell.option().meets(cell.need())).isTrue();
            });
        });
    }

    /// Whether something that is made for a need meets it.
    private static boolean isAnswered(Advice advice, Need need) {
        return answers(advice, need).anyMatch(option -> option.meets(need));
    }

    private static Stream<Option> answers(Advice advice, Need need) {
        return advice.options().stream()
                .filter(option -> option.because().stream()
                        .anyMatch(line ->
                                line.kind() == Line.Kind.ANSWERS && line.need().equals(Optional.of(need))));
    }

    /// Of those that answer the need; one that stands in for them is no better than that.
    private static Fit best(Advice advice, Need need) {
        return answers(advice, need)
                .map(option -> option.fitTo(need))
                .min(Comparator.naturalOrder())
                .orElse(Fit.NOT_ITS_JOB);
    }

    private static Scenario modest(Scenario scenario) {
        Scenario same = have(scenario, have -> Goods.forgotten(have, "newHosts"));
        for (String size : List.of("usableCapacity", "vmMemory", "largestVm")) {
            same = have(same, have -> Goods.isKnown(have, size) ? Goods.known(have, size) : have);
        }
        return same;
    }

    private static Stream<Scenario> scenarios(int count) {
        ScenarioSpace space = new ScenarioSpace(7);
        return Stream.generate(space::next).limit(count);
    }

    private static Optional<Claim> claim(Advice advice, Need need) {
        return Optional.ofNullable(advice.design().carried().get(need))
                .flatMap(Cell::promise)
                .map(Promise::claim);
    }

    private static Stream<Sentence> against(Option option) {
        return Stream.of(
                        option.blockedBy().stream(),
                        option.despite().stream(),
                        option.whyNot().stream(),
                        option.prerequisites().stream()
                                .filter(one -> one.met() != Told.YES)
                                .map(Prerequisite::line))
                .flatMap(lines -> lines);
    }

    private static Demand demand(Scenario scenario, Need need) {
        Demand drawn = scenario.demand(need);
        return new Demand(need, Told.YES, drawn.rpo(), drawn.rto());
    }

    private static Scenario with(Scenario scenario, Demand demand) {
        Map<Need, Demand> demands = new EnumMap<>(scenario.demands());
        demands.put(demand.need(), demand);
        return new Scenario(scenario.name(), demands, scenario.have(), scenario.workloads(), scenario.off());
    }

    private static Scenario have(Scenario scenario, UnaryOperator<Holdings> change) {
        return new Scenario(
                scenario.name(),
                scenario.demands(),
                change.apply(scenario.have()),
                scenario.workloads(),
                scenario.off());
    }

    private static Scenario renamed(Scenario scenario) {
        return new Scenario("Zebra", scenario.demands(), scenario.have(), scenario.workloads(), scenario.off());
    }

    private static Answer<List<ProcessorName>> shuffled(Answer<List<ProcessorName>> processors) {
        if (!processors.isKnown()) {
            return processors;
        }
        List<ProcessorName> turned = new ArrayList<>(processors.or(List.of()));
        Collections.reverse(turned);
        turned.addAll(List.copyOf(turned));
        return Answer.of(turned);
    }

    private static String words(Advice advice) {
        return AdviceJson.of(advice).put("scenario", "").toString();
    }
}
