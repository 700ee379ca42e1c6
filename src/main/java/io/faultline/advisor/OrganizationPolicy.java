package io.faultline.advisor;

import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.spaces.Resiliency;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
        List<StandardArchitecture> preferredArchitectures) {
    private static final int DEFAULT_HEADROOM_PERCENT = 20;

    /// The policy that limits nothing.
    public static final OrganizationPolicy NONE = new OrganizationPolicy(
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            true,
            Optional.empty(),
            false,
            List.of(),
            List.of());

    public OrganizationPolicy {
        witnessTypes = witnessTypes.stream().distinct().sorted().toList();
        resiliencyTypes = resiliencyTypes.stream().distinct().sorted().toList();
        preferredArchitectures =
                preferredArchitectures.stream().distinct().sorted().toList();
    }

    public OrganizationPolicy(
            String name,
            Optional<Integer> spareHosts,
            Optional<Integer> headroomPercent,
            Optional<Double> vcpusPerCore,
            boolean allowCloudServices,
            Optional<WindowsVersion> oldestWindows,
            boolean requireSupportedWindows,
            List<Witness.Kind> witnessTypes,
            List<Resiliency> resiliencyTypes) {
        this(
                name,
                spareHosts,
                headroomPercent,
                vcpusPerCore,
                allowCloudServices,
                oldestWindows,
                requireSupportedWindows,
                witnessTypes,
                resiliencyTypes,
                List.of());
    }

    public OrganizationPolicy withName(String other) {
        return new OrganizationPolicy(
                other,
                spareHosts,
                headroomPercent,
                vcpusPerCore,
                allowCloudServices,
                oldestWindows,
                requireSupportedWindows,
                witnessTypes,
                resiliencyTypes,
                preferredArchitectures);
    }

    public OrganizationPolicy withHeadroom(int percent) {
        return new OrganizationPolicy(
                name,
                spareHosts,
                Optional.of(percent),
                vcpusPerCore,
                allowCloudServices,
                oldestWindows,
                requireSupportedWindows,
                witnessTypes,
                resiliencyTypes,
                preferredArchitectures);
    }

    /// Returns the policy that requires a headroom unless it states one, and leaves as much of the usual vCPU ratio
    /// free.
    public OrganizationPolicy forNewHardware(int usualPercent, double usualVcpusPerCore) {
        int percent = headroomPercent.orElse(usualPercent);
        return new OrganizationPolicy(
                name,
                spareHosts,
                Optional.of(percent),
                vcpusPerCore.or(() -> Optional.of(usualVcpusPerCore * (100 - percent) / 100)),
                allowCloudServices,
                oldestWindows,
                requireSupportedWindows,
                witnessTypes,
                resiliencyTypes,
                preferredArchitectures);
    }

    /// Returns the share of new hardware that stays free: as stated, or by default.
    public int newHardwareHeadroomPercent() {
        return headroomPercent.orElse(DEFAULT_HEADROOM_PERCENT);
    }

    /// Returns the stricter of each pair of values. Where two lists have no type in common, this policy's list applies.
    public OrganizationPolicy tightenedBy(OrganizationPolicy other) {
        return new OrganizationPolicy(
                name,
                both(spareHosts, other.spareHosts).max(Comparator.naturalOrder()),
                both(headroomPercent, other.headroomPercent).max(Comparator.naturalOrder()),
                both(vcpusPerCore, other.vcpusPerCore).min(Comparator.naturalOrder()),
                allowCloudServices && other.allowCloudServices,
                both(oldestWindows, other.oldestWindows).max(Comparator.naturalOrder()),
                requireSupportedWindows || other.requireSupportedWindows,
                narrowed(witnessTypes, other.witnessTypes),
                narrowed(resiliencyTypes, other.resiliencyTypes),
                narrowed(preferredArchitectures, other.preferredArchitectures));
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
        return List.copyOf(phrases);
    }
}
