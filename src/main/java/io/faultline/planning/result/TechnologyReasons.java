package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Says for each technology of a design which requirements it serves, and the reason that the rules give. The
/// parameter `cite` words the statement of a rule.
public final class TechnologyReasons {

    private TechnologyReasons() {}

    public static List<String> of(DesignResult design, Function<Sentence, String> cite) {
        List<String> reasons = new ArrayList<>();
        design.design().technologies().forEach(technology -> reasons.add(reason(design, technology, cite)));
        if (!reasons.isEmpty()
                && design.design().storage().kind() == StorageLayout.Kind.POOL
                && !design.design().technologies().contains(Technology.STORAGE_SPACES_DIRECT)) {
            reasons.add(
                    "Storage Spaces Direct, for the cluster's shared storage: It pools the drives of the hosts, so no SAN is needed.");
        }
        return reasons;
    }

    /// Returns the statements of rules that the reasons quote.
    public static List<String> quoted(DesignResult design, Function<Sentence, String> cite) {
        return design.design().technologies().stream()
                .flatMap(technology -> statement(design, technology, cite).stream())
                .toList();
    }

    private static String reason(DesignResult design, Technology technology, Function<Sentence, String> cite) {
        List<String> purposes = served(design, technology)
                .map(verdict -> Phrases.lowerFirst(ScenarioTerms.title(verdict.need())))
                .distinct()
                .toList();
        return technology.displayName()
                + (purposes.isEmpty() ? "" : ", for " + Phrases.list(purposes))
                + (technology == Technology.HYPER_V_REPLICA && hasCluster(design.design())
                        ? " (each cluster requires the Hyper-V Replica Broker role)"
                        : "")
                + statement(design, technology, cite).map(text -> ": " + text).orElse(".");
    }

    private static Optional<String> statement(
            DesignResult design, Technology technology, Function<Sentence, String> cite) {
        List<Need> needs =
                served(design, technology).map(RequirementVerdict::need).toList();
        Stream<String> stated = Stream.concat(design.advice().options().stream(), design.advice().further().stream())
                .filter(option -> option.technology() == technology)
                .flatMap(option -> option.because().stream())
                .filter(line -> line.need().map(needs::contains).orElse(true))
                .sorted(Comparator.comparing(line -> line.kind()))
                .map(cite);
        // The scenario rules can be silent about a technology that only some workloads use.
        Stream<String> checked = served(design, technology)
                .flatMap(verdict -> verdict.trace().stream())
                .filter(check -> check.topic() == DesignTopic.RPO || check.topic() == DesignTopic.RTO)
                .map(cite);
        return Stream.concat(stated, checked).findFirst();
    }

    private static Stream<RequirementVerdict> served(DesignResult design, Technology technology) {
        return design.requirements().stream()
                .filter(verdict -> verdict.technology().equals(Optional.of(technology)));
    }

    private static boolean hasCluster(InfrastructureDesign design) {
        return design.topology().clustered()
                || !design.layout().second().cluster().isEmpty();
    }
}
