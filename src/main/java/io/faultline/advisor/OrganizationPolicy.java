package io.faultline.advisor;

import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.spaces.Resiliency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The limits that an organization sets for every design. A policy is data, which the design rules read.
///
/// @param name            empty if it has none
/// @param spareHosts      1 to 8; 2 stands for N+2
/// @param headroomPercent the share of memory, CPU and storage that stays free, 0 to 90
/// @param vcpusPerCore    the most vCPUs per physical core
/// @param witnessTypes    the allowed types; empty allows any
/// @param resiliencyTypes the allowed types; empty allows any
/// @param preferredArchitectures recommended before others that meet as many requirements
/// @param forbiddenArchitectures no design may contain one of them
/// @param minimumS2dNodes the fewest servers in a Storage Spaces Direct pool
/// @param maximumRoundTrip the highest latency between the sites of one cluster
/// @param needs           the situations that every VM must be protected against, with the highest RPO and RTO
public record OrganizationPolicy(
        String name,
        Optional<Integer> spareHosts,
        Optional<Integer> headroomPercent,
        Optional<Double> vcpusPerCore,
        boolean allowCloudServices,
        Optional<WindowsVersion> oldestWindows,
        boolean requireSupportedWindows,
        List<Witness.Kind> witnessTypes,
        List<Resiliency> resiliencyTypes,
        List<StandardArchitecture> preferredArchitectures,
        List<StandardArchitecture> forbiddenArchitectures,
        Optional<Integer> minimumS2dNodes,
        Optional<Duration> maximumRoundTrip,
        Map<Need, Demand> needs) {
    private static final int DEFAULT_HEADROOM_PERCENT = 20;

    /// The policy that limits nothing.
    public static final OrganizationPolicy NONE = new Builder().build();

    /// The rule that enforces [#spareHosts].
    public static final String SPARE_HOSTS_RULE = "DPO-001";

    /// The situations that a policy can require, each with the rule that enforces it.
    public static final Map<Need, String> NEED_RULES = Collections.unmodifiableMap(new EnumMap<>(Map.of(
            Need.PLANNED_HOST_MAINTENANCE, "DPO-011",
            Need.UNPLANNED_HOST_FAILURE, "DPO-012",
            Need.SITE_DISASTER, "DPO-013")));

    public OrganizationPolicy {
        witnessTypes = sorted(witnessTypes);
        resiliencyTypes = sorted(resiliencyTypes);
        preferredArchitectures = sorted(preferredArchitectures);
        forbiddenArchitectures = sorted(forbiddenArchitectures);
        Map<Need, Demand> required = new EnumMap<>(Need.class);
        required.putAll(needs);
        required.values().removeIf(demand -> demand.wanted() != Told.YES);
        needs = Collections.unmodifiableMap(required);
    }

    private static <T extends Comparable<T>> List<T> sorted(List<T> values) {
        return values.stream().distinct().sorted().toList();
    }

    /// The values of a policy while they are changed; see [OrganizationPolicy#with].
    public static final class Builder {
        public String name = "";
        public Optional<Integer> spareHosts = Optional.empty();
        public Optional<Integer> headroomPercent = Optional.empty();
        public Optional<Double> vcpusPerCore = Optional.empty();
        public boolean allowCloudServices = true;
        public Optional<WindowsVersion> oldestWindows = Optional.empty();
        public boolean requireSupportedWindows;
        public List<Witness.Kind> witnessTypes = List.of();
        public List<Resiliency> resiliencyTypes = List.of();
        public List<StandardArchitecture> preferredArchitectures = List.of();
        public List<StandardArchitecture> forbiddenArchitectures = List.of();
        public Optional<Integer> minimumS2dNodes = Optional.empty();
        public Optional<Duration> maximumRoundTrip = Optional.empty();
        public final Map<Need, Demand> needs = new EnumMap<>(Need.class);

        private Builder() {}

        private OrganizationPolicy build() {
            return new OrganizationPolicy(
                    name,
                    spareHosts,
                    headroomPercent,
                    vcpusPerCore,
                    allowCloudServices,
                    oldestWindows,
                    requireSupportedWindows,
                    witnessTypes,
                    resiliencyTypes,
                    preferredArchitectures,
                    forbiddenArchitectures,
                    minimumS2dNodes,
                    maximumRoundTrip,
                    needs);
        }
    }

    /// Returns a copy with some values changed.
    public OrganizationPolicy with(Consumer<Builder> change) {
        var copy = new Builder();
        copy.name = name;
        copy.spareHosts = spareHosts;
        copy.headroomPercent = headroomPercent;
        copy.vcpusPerCore = vcpusPerCore;
        copy.allowCloudServices = allowCloudServices;
        copy.oldestWindows = oldestWindows;
        copy.requireSupportedWindows = requireSupportedWindows;
        copy.witnessTypes = witnessTypes;
        copy.resiliencyTypes = resiliencyTypes;
        copy.preferredArchitectures = preferredArchitectures;
        copy.forbiddenArchitectures = forbiddenArchitectures;
        copy.minimumS2dNodes = minimumS2dNodes;
        copy.maximumRoundTrip = maximumRoundTrip;
        copy.needs.putAll(needs);
        change.accept(copy);
        return copy.build();
    }

    public OrganizationPolicy withName(String other) {
        return with(policy -> policy.name = other);
    }

    public OrganizationPolicy withHeadroom(int percent) {
        return with(policy -> policy.headroomPercent = Optional.of(percent));
    }

    /// Returns the policy that requires a headroom unless it states one, and leaves as much of the usual vCPU ratio
    /// free.
    public OrganizationPolicy forNewHardware(int usualPercent, double usualVcpusPerCore) {
        int percent = headroomPercent.orElse(usualPercent);
        return with(policy -> {
            policy.headroomPercent = Optional.of(percent);
            policy.vcpusPerCore = vcpusPerCore.or(() -> Optional.of(usualVcpusPerCore * (100 - percent) / 100));
        });
    }

    /// Returns the policy without the spare hosts and the situations whose rules are disabled. These limits change the
    /// figures that other rules judge, so disabling their rules would not be enough.
    OrganizationPolicy withoutLimitsOf(List<String> disabledRules) {
        return with(policy -> {
            policy.spareHosts = spareHosts.filter(_ -> !disabledRules.contains(SPARE_HOSTS_RULE));
            policy.needs.keySet().removeIf(need -> disabledRules.contains(NEED_RULES.get(need)));
        });
    }

    /// Returns a requirement with the policy's RPO and RTO, where it has none or longer ones.
    public Demand tighten(Demand selected) {
        Demand required = needs.get(selected.need());
        return required == null ? selected : selected.stricter(required);
    }

    /// Returns the share of new hardware that stays free: as stated, or by default.
    public int newHardwareHeadroomPercent() {
        return headroomPercent.orElse(DEFAULT_HEADROOM_PERCENT);
    }

    /// Returns the stricter of each pair of values. Where two lists have no type in common, this policy's list applies.
    public OrganizationPolicy tightenedBy(OrganizationPolicy other) {
        return with(policy -> {
            policy.spareHosts = both(spareHosts, other.spareHosts).max(Comparator.naturalOrder());
            policy.headroomPercent =
                    both(headroomPercent, other.headroomPercent).max(Comparator.naturalOrder());
            policy.vcpusPerCore = both(vcpusPerCore, other.vcpusPerCore).min(Comparator.naturalOrder());
            policy.allowCloudServices = allowCloudServices && other.allowCloudServices;
            policy.oldestWindows = both(oldestWindows, other.oldestWindows).max(Comparator.naturalOrder());
            policy.requireSupportedWindows = requireSupportedWindows || other.requireSupportedWindows;
            policy.witnessTypes = narrowed(witnessTypes, other.witnessTypes);
            policy.resiliencyTypes = narrowed(resiliencyTypes, other.resiliencyTypes);
            policy.preferredArchitectures = narrowed(preferredArchitectures, other.preferredArchitectures);
            policy.forbiddenArchitectures = Stream.concat(
                            forbiddenArchitectures.stream(), other.forbiddenArchitectures.stream())
                    .toList();
            policy.minimumS2dNodes =
                    both(minimumS2dNodes, other.minimumS2dNodes).max(Comparator.naturalOrder());
            policy.maximumRoundTrip =
                    both(maximumRoundTrip, other.maximumRoundTrip).min(Comparator.naturalOrder());
            other.needs.forEach((need, demand) -> policy.needs.merge(need, demand, Demand::stricter));
        });
    }

    private static <T> Stream<T> both(Optional<T> first, Optional<T> second) {
        return Stream.concat(first.stream(), second.stream());
    }

    private static <T> List<T> narrowed(List<T> allowed, List<T> other) {
        List<T> common = other.stream()
                .filter(type -> allowed.isEmpty() || allowed.contains(type))
                .toList();
        return common.isEmpty() ? allowed : common;
    }

    /// Returns a short phrase for each value that is set, such as `N+2` and `no cloud services`.
    public List<String> describe() {
        List<String> phrases = new ArrayList<>();
        spareHosts.ifPresent(count -> phrases.add("N+" + count));
        headroomPercent.ifPresent(percent -> phrases.add(percent + "% headroom"));
        vcpusPerCore.ifPresent(ratio ->
                phrases.add("at most " + QuantityText.ratio(ratio) + (ratio == 1 ? " vCPU" : " vCPUs") + " per core"));
        if (!allowCloudServices) {
            phrases.add("no cloud services");
        }
        oldestWindows.ifPresent(version -> phrases.add("Windows Server " + version + " or later"));
        if (requireSupportedWindows) {
            phrases.add("supported Windows Server versions only");
        }
        if (!witnessTypes.isEmpty()) {
            phrases.add(witnessTypes.stream()
                    .map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                    .collect(Collectors.joining(" or ", "", " witness only")));
        }
        if (!resiliencyTypes.isEmpty()) {
            phrases.add(resiliencyTypes.stream()
                    .map(Resiliency::toString)
                    .collect(Collectors.joining(" or ", "", " only")));
        }
        if (!preferredArchitectures.isEmpty()) {
            phrases.add(preferredArchitectures.stream()
                    .map(StandardArchitecture::title)
                    .collect(Collectors.joining(" or ", "", " preferred")));
        }
        if (!forbiddenArchitectures.isEmpty()) {
            phrases.add(forbiddenArchitectures.stream()
                    .map(StandardArchitecture::title)
                    .collect(Collectors.joining(" and ", "", " forbidden")));
        }
        minimumS2dNodes.ifPresent(nodes -> phrases.add("at least " + nodes + " S2D nodes"));
        maximumRoundTrip.ifPresent(time -> phrases.add(
                "at most " + ScenarioField.ROUND_TRIP.type().formatter().apply(time) + " round trip"));
        needs.forEach((need, demand) -> phrases.add(need.displayName().toLowerCase(Locale.ROOT) + " "
                + targets(demand).map(text -> "(" + text + ")").orElse("covered")));
        return List.copyOf(phrases);
    }

    /// Returns the targets of a requirement, such as `RPO 15 min, RTO 1 h`; empty if it has none.
    public static Optional<String> targets(Demand demand) {
        return Stream.concat(
                        demand.rpo().optional().map(time -> "RPO " + Times.words(time.toSeconds())).stream(),
                        demand.rto().optional().map(time -> "RTO " + Times.words(time.toSeconds())).stream())
                .reduce((rpo, rto) -> rpo + ", " + rto);
    }
}
