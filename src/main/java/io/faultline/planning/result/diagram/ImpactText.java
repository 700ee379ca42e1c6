package io.faultline.planning.result.diagram;

import io.faultline.advisor.Need;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureImpact.Location;
import io.faultline.planning.result.failure.FailureImpact.StoppedVm;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SiteTie;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes a [FailureImpact] in words.
final class ImpactText {

    private static final List<Location> WORST_FIRST =
            List.of(Location.NOWHERE, Location.RESTORED, Location.AZURE, Location.SECOND_SITE, Location.PRIMARY_SITE);

    /// Causes can name a VM's own host or volume, so there can be as many as VMs.
    private static final int MOST_CAUSES = 3;

    private final InfrastructureDesign design;
    private final FailureImpact impact;
    private final List<RequirementVerdict> requirements;

    ImpactText(DesignResult result, FailureImpact impact) {
        this.design = result.design();
        this.impact = impact;
        this.requirements = result.requirements();
    }

    /// Returns what happens to the VMs, the worst first, such as `3 of 92 VMs stay down; 89 fail over to Azure`.
    String outcome() {
        List<String> phrases = new ArrayList<>();
        for (Location location : WORST_FIRST) {
            int count = count(location);
            if (count > 0) {
                phrases.add(subject(count, phrases.isEmpty()) + " " + verb(location, count == 1 && isCounted())
                        + (location == Location.NOWHERE && onlyVmsWithoutTargetStayDown() ? " (no target)" : ""));
            }
        }
        int takenOver =
                (int) impact.stopped().stream().filter(StoppedVm::takenOver).count();
        if (takenOver > 0) {
            phrases.add(subject(takenOver, phrases.isEmpty()) + (takenOver == 1 && isCounted() ? " is" : " are")
                    + " replaced by a running instance");
        }
        if (phrases.isEmpty()) {
            phrases.add("All VMs keep running");
        } else if ((impact.failure().kind() == SingleFailure.Kind.HOST
                        || impact.failure().kind() == SingleFailure.Kind.SITE)
                && isCounted()
                && impact.stopped().size() < impact.runningVms()
                && count(Location.NOWHERE) == 0) {
            // "2 of 4 VMs restart" alone reads as if the others did not.
            phrases.add("the rest run on");
        }
        if (impact.failure().kind() == SingleFailure.Kind.WAN_LINK
                && design.topology().stretched()) {
            SiteTie.of(design, impact)
                    .map(_ -> "either site may win")
                    .or(this::quorum)
                    .ifPresent(phrases::add);
        }
        return String.join("; ", phrases);
    }

    List<String> details() {
        List<String> sentences = new ArrayList<>();
        if (!impact.failure().component().isEmpty()) {
            sentences.add(impact.failure().title() + ".");
        }
        sentences.add(outcome() + ".");
        if (impact.failure().kind() != SingleFailure.Kind.WAN_LINK
                || !design.topology().stretched()) {
            quorum().ifPresent(text -> sentences.add(Phrases.upperFirst(text) + "."));
        }
        SiteTie.of(design, impact)
                .ifPresent(tie -> sentences.add(tie.explanation() + " In this run, " + quorum().orElseThrow() + "."));
        if (impact.needsOperator()) {
            sentences.add("An operator has to act. The downtime includes the time to decide.");
        }
        sentences.addAll(causes());
        if (!impact.reason().isEmpty()) {
            sentences.add(impact.reason());
        }
        return List.copyOf(sentences);
    }

    /// Beside the targets of other groups, VMs that need no site recovery would look like a missed requirement.
    boolean onlyVmsWithoutTargetStayDown() {
        List<String> required = requirements.stream()
                .filter(verdict -> verdict.need() == Need.SITE_DISASTER)
                .map(RequirementVerdict::workload)
                .toList();
        return impact.failure().kind() == SingleFailure.Kind.SITE
                && !required.isEmpty()
                && impact.stopped().stream().allMatch(vm -> vm.returns() || !required.contains(vm.workload()));
    }

    /// VMs that a stretch cluster restarts by itself are counted together. The diagram shows where they run.
    private int count(Location location) {
        if (!design.topology().stretched() || impact.needsOperator()) {
            return recovered(location);
        }
        return switch (location) {
            case PRIMARY_SITE -> recovered(Location.PRIMARY_SITE) + recovered(Location.SECOND_SITE);
            case SECOND_SITE -> 0;
            case AZURE, RESTORED, NOWHERE -> recovered(location);
        };
    }

    private int recovered(Location location) {
        return (int) impact.stopped().stream()
                .filter(vm -> vm.location() == location && !vm.takenOver())
                .count();
    }

    private List<String> causes() {
        var byCause = impact.stopped().stream()
                .filter(vm -> !vm.cause().isEmpty())
                .collect(Collectors.groupingBy(
                        StoppedVm::cause,
                        LinkedHashMap::new,
                        Collectors.mapping(StoppedVm::name, Collectors.toList())));
        int others =
                byCause.values().stream().skip(MOST_CAUSES).mapToInt(List::size).sum();
        return Stream.concat(
                        byCause.entrySet().stream()
                                .limit(MOST_CAUSES)
                                .map(cause -> (design.hasActualVms() ? Phrases.shortList(cause.getValue()) + ": " : "")
                                        + cause.getKey()),
                        Stream.of("Other causes affect " + Plural.grouped(others, "VM") + ".")
                                .filter(_ -> others > 0))
                .toList();
    }

    private String subject(int count, boolean first) {
        if (count == impact.runningVms()) {
            return count == 1 && isCounted() ? "The VM" : "All VMs";
        }
        if (!isCounted()) {
            return first ? "Some VMs" : "others";
        }
        return Units.count(count) + (first ? " of " + Plural.grouped(impact.runningVms(), "VM") : "");
    }

    /// An assumed number of VMs is not shown, as in the diagram.
    private boolean isCounted() {
        return design.isVmCountKnown();
    }

    private String verb(Location location, boolean one) {
        String restart = one ? "restarts" : "restart";
        String failOver = one ? "fails over" : "fail over";
        return switch (location) {
            case NOWHERE -> one ? "stays down" : "stay down";
            case RESTORED -> (one ? "is" : "are") + " restored from backup";
            case AZURE -> failOver + " to Azure";
            case SECOND_SITE -> (impact.needsOperator() ? failOver + " to " : restart + " at ") + secondSite();
            case PRIMARY_SITE -> isLocalFailoverManual() ? failOver + " manually" : restart;
        };
    }

    /// If VMs also return elsewhere, the operator may be needed only for those.
    private boolean isLocalFailoverManual() {
        return impact.needsOperator()
                && impact.stopped().stream().allMatch(vm -> !vm.returns() || vm.location() == Location.PRIMARY_SITE);
    }

    private Optional<String> quorum() {
        return switch (impact.quorum()) {
            case NO_CLUSTER -> Optional.empty();
            case PRIMARY_SITE ->
                Optional.of((design.topology().stretched() ? primarySite() : "the cluster") + " keeps quorum");
            case SECOND_SITE -> Optional.of(secondSite() + " keeps quorum");
            case BOTH_SITES -> Optional.of("the cluster keeps quorum");
            case LOST -> Optional.of("the cluster loses quorum");
        };
    }

    private String primarySite() {
        return design.layout().primary().name();
    }

    private String secondSite() {
        return design.layout().second().name();
    }
}
