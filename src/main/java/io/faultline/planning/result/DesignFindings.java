package io.faultline.planning.result;

import io.faultline.advisor.Finding;
import io.faultline.planning.result.verdict.DesignFinding;
import java.util.List;
import java.util.stream.Stream;

/// Selects the findings of the scenario rules that apply to a design.
public final class DesignFindings {

    private DesignFindings() {}

    /// The rules count one vote per host, so their findings apply only to a cluster in which every node votes.
    public static List<Finding> quorumFindings(DesignResult design) {
        int nodes = design.design().topology().nodes();
        return design.design().quorum().filter(votes -> votes.nodes() == nodes).isPresent()
                ? design.advice().findings(Finding.About.QUORUM)
                : List.of();
    }

    /// The rules size one pool at one site; a design across two sites has its capacity under Sizing.
    public static boolean hasOnePool(DesignResult design) {
        return design.design().storage().pool().isPresent()
                && !design.design().topology().stretched();
    }

    public static List<Finding> poolFindings(DesignResult design) {
        return hasOnePool(design) ? design.advice().findings(Finding.About.CAPACITY) : List.of();
    }

    /// Returns the findings that the sections on processors, votes, pool capacity and contradictions do not show.
    public static List<DesignFinding> otherFindings(DesignResult design) {
        List<Finding> shown = Stream.of(
                        design.advice().findings(Finding.About.PROCESSORS),
                        design.advice().findings(Finding.About.CONTRADICTION),
                        quorumFindings(design),
                        poolFindings(design))
                .flatMap(List::stream)
                .toList();
        return design.findings().stream()
                .filter(found -> !shown.contains(found.finding()))
                .toList();
    }
}
