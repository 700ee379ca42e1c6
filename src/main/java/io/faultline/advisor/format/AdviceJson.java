package io.faultline.advisor.format;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Design;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Line;
import io.faultline.advisor.Missing;
import io.faultline.advisor.Option;
import io.faultline.advisor.PoolSize;
import io.faultline.advisor.Prerequisite;
import io.faultline.advisor.Promise;
import io.faultline.advisor.Range;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.history.RuleHistory;
import io.faultline.source.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Advice as JSON, for `advise FILE`. Field names are public API. Times are texts that a scenario file reads back.
public final class AdviceJson {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private AdviceJson() {}

    public static ObjectNode of(Advice advice) {
        ObjectNode root = JSON.objectNode();
        root.put("format", "faultline/advice/1");
        root.put("scenario", advice.scenario().name());
        root.put("rules", advice.revision());
        ArrayNode recommended = root.putArray("recommended");
        advice.suitable().forEach(technology -> recommended.add(technology.name()));
        ArrayNode options = root.putArray("technologies");
        advice.options().forEach(option -> options.add(option(option)));
        ArrayNode further = root.putArray("furtherAnswers");
        advice.further().forEach(option -> further.add(option(option)));
        root.set("design", design(advice.design()));
        root.set("verdicts", findings(advice.findings()));
        ArrayNode pool = root.putArray("pool");
        advice.pool().forEach(size -> pool.add(pool(size)));
        ArrayNode crossings = root.putArray("processors");
        advice.crossings()
                .forEach(one -> crossings.add(finding(one.finding())
                        .put("from", one.from().words())
                        .put("to", one.to().words())));
        ArrayNode off = root.putArray("off");
        advice.silenced()
                .forEach(one -> off.addObject()
                        .put("rule", one.rule())
                        .put("title", one.title())
                        .put("wouldSpeak", one.wouldSpeak()));
        return root;
    }

    /// What was found about a running fabric.
    public static ArrayNode findings(List<Finding> findings) {
        ArrayNode array = JSON.arrayNode();
        findings.forEach(one -> array.add(finding(one)));
        return array;
    }

    public static ObjectNode finding(Finding finding) {
        ObjectNode node = JSON.objectNode();
        node.put("about", word(finding.about()));
        node.put("weight", word(finding.weight()));
        said(node, finding);
        return node;
    }

    public static ObjectNode pool(PoolSize size) {
        ObjectNode node = JSON.objectNode();
        node.put("resiliency", word(size.resiliency()));
        node.put("planned", size.planned());
        node.put("efficiency", Math.round(size.efficiency() * 1_000) / 1_000.0);
        node.put("rawBytes", size.rawBytes());
        node.put("reserveBytes", size.reserveBytes());
        node.put("usableBytes", size.usableBytes());
        return node;
    }

    /// Who is chosen together, who carries each need, and what nobody carries.
    public static ObjectNode design(Design design) {
        ObjectNode node = JSON.objectNode();
        ArrayNode core = node.putArray("technologies");
        design.core().forEach(option -> core.add(option.technology().name()));
        ObjectNode carried = node.putObject("carries");
        design.carried()
                .forEach((need, cell) ->
                        carried.put(need.key(), cell.option().technology().name()));
        ArrayNode unmet = node.putArray("unmet");
        design.unmet().forEach(need -> unmet.add(need.key()));
        ArrayNode spare = node.putArray("couldReplace");
        design.spare().forEach(option -> spare.add(option.technology().name()));
        ArrayNode missing = node.putArray("missing");
        design.missing().forEach(one -> missing(missing.addObject(), one));
        return node;
    }

    /// What would open an answer to a need that nobody carries, and at which class of cost.
    private static void missing(ObjectNode node, Missing missing) {
        node.put("need", missing.need().key());
        node.put("opens", missing.option().technology().name());
        node.put("cost", missing.cost());
        ArrayNode pieces = node.putArray("pieces");
        missing.pieces().forEach(one -> pieces.add(prerequisite(one)));
    }

    private static ObjectNode prerequisite(Prerequisite one) {
        ObjectNode node = line(one.line());
        node.put("state", one.state());
        node.put("piece", one.piece().key());
        ArrayNode needs = node.putArray("needs");
        one.needs().forEach(need -> needs.add(need.key()));
        return node;
    }

    private static ObjectNode option(Option option) {
        ObjectNode node = JSON.objectNode();
        node.put("technology", option.technology().name());
        node.put("title", option.technology().title());
        node.put("fit", word(option.fit()));
        ObjectNode fits = node.putObject("fits");
        option.fits().forEach((need, fit) -> fits.put(need.key(), word(fit)));
        node.set("because", lines(option.because()));
        node.set("despite", lines(option.despite()));
        node.set("blockedBy", lines(option.blockedBy()));
        node.set("whyNot", lines(option.whyNot()));
        ArrayNode prerequisites = node.putArray("prerequisites");
        option.prerequisites().forEach(one -> prerequisites.add(prerequisite(one)));
        ArrayNode claims = node.putArray("claims");
        option.promises().forEach(promise -> claims.add(claim(promise)));
        node.set("doesNotProtectFrom", lines(option.doesNotProtect()));
        return node;
    }

    public static ArrayNode lines(List<Line> lines) {
        ArrayNode array = JSON.arrayNode();
        lines.forEach(line -> array.add(line(line)));
        return array;
    }

    private static ObjectNode line(Line line) {
        ObjectNode node = JSON.objectNode();
        line.need().ifPresent(need -> node.put("need", need.key()));
        said(node, line);
        return node;
    }

    /// Adds the ID of a rule, and those that it had before it was ported, so that older filters can still match.
    public static ObjectNode cite(ObjectNode node, String rule) {
        node.put("rule", rule);
        RuleHistory.earlierIds(rule)
                .forEach(earlier -> node.withArrayProperty("earlierRules").add(earlier));
        return node;
    }

    private static void said(ObjectNode node, Sentence sentence) {
        node.put("text", sentence.text());
        cite(node, sentence.rule());
        ArrayNode inputs = node.putArray("inputs");
        sentence.inputs().forEach(inputs::add);
        node.put("source", sentence.source());
    }

    public static ObjectNode claim(Promise promise) {
        ObjectNode node = line(promise.line());
        node.set("rpo", range(promise.claim().rpo()));
        node.set("rto", range(promise.claim().rto()));
        ArrayNode parts = node.putArray("parts");
        promise.claim()
                .parts()
                .forEach(part -> parts.addObject()
                        .put("name", part.name())
                        .put("length", Quantity.print(part.length()))
                        .put("chosen", part.chosen()));
        return node;
    }

    private static ObjectNode range(Range range) {
        ObjectNode node = JSON.objectNode();
        node.put("least", Quantity.print(range.least()));
        Optional<Duration> most = range.most();
        if (most.isPresent()) {
            node.put("most", Quantity.print(most.get()));
        } else {
            node.putNull("most");
        }
        return node;
    }

    public static String word(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
