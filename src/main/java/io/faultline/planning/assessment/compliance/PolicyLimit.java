package io.faultline.planning.assessment.compliance;

import io.faultline.advisor.ActualEnvironment.FailoverRestriction;
import io.faultline.advisor.Need;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.QuantityText;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.CapacityCase;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.facts.SecondSiteStorage;
import io.faultline.advisor.facts.VmRestriction;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.spaces.Resiliency;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rows that a policy can have, each with the rules that decide it. A custom rule with the same ID takes the place
/// of each.
enum PolicyLimit {
    SPARE_HOSTS(
            "spareHosts",
            "Spare hosts",
            OrganizationPolicy.SPARE_HOSTS_RULE
                    + " DPO-007 DCS-001 DME-001 DME-002 DCU-002 DQU-002 DQU-005 DST-005 DPL-017"),
    MEMORY_HEADROOM("memoryHeadroom", "Memory headroom", "DME-007"),
    CPU_HEADROOM("cpuHeadroom", "CPU headroom", "DCU-002"),
    STORAGE_HEADROOM("storageHeadroom", "Storage headroom", "DCS-005 DST-006"),
    VCPUS_PER_CORE("vcpusPerCore", "vCPUs per core", "DCU-001"),
    SITE_CAPACITY("siteCapacity", "Capacity after a site failure", "DME-007 DCU-002 DST-010 DCU-001"),
    OLDEST_WINDOWS("oldestWindows", "Windows Server version", "DPO-005"),
    SUPPORTED_WINDOWS("requireSupportedWindows", "Windows Server support", "DPO-006"),
    CLOUD_SERVICES("allowCloudServices", "Cloud services", "DPO-002 DPO-003"),
    WITNESS_TYPE("witnessTypes", "Witness type", "DPO-003"),
    RESILIENCY_TYPE("resiliencyTypes", "S2D resiliency", "DPO-004"),
    S2D_NODES("minimumS2dNodes", "S2D nodes", "DPO-008"),
    ROUND_TRIP("maximumRoundTrip", "Round trip within a cluster", "DPO-009"),
    ARCHITECTURE("forbiddenArchitectures", "Architecture", "DPO-010"),
    HOST_MAINTENANCE(Need.PLANNED_HOST_MAINTENANCE, "Host maintenance"),
    HOST_FAILURE(Need.UNPLANNED_HOST_FAILURE, "Host failure"),
    SITE_FAILURE(Need.SITE_DISASTER, "Site failure");

    final String key;
    final String title;
    private final String rules;

    PolicyLimit(String key, String title, String rules) {
        this.key = key;
        this.title = title;
        this.rules = rules;
    }

    PolicyLimit(Need need, String title) {
        this(need.key(), title, String.valueOf(OrganizationPolicy.NEED_RULES.get(need)));
    }

    /// Returns the IDs of its rules, its own rule first.
    List<String> rules() {
        return List.of(rules.split(" ", -1));
    }

    /// Returns the situation that it requires, if it is one of the policy's `needs`.
    Optional<Need> need() {
        return Need.of(key);
    }

    /// Returns what a policy requires, in a few words; empty if it does not set this limit.
    Optional<String> required(OrganizationPolicy policy) {
        return switch (this) {
            case SPARE_HOSTS -> policy.spareHosts().map(count -> "N+" + count);
            case MEMORY_HEADROOM, CPU_HEADROOM, STORAGE_HEADROOM ->
                headroom(policy).map(text -> text + " or more");
            case VCPUS_PER_CORE -> policy.vcpusPerCore().map(ratio -> QuantityText.ratio(ratio) + " or fewer");
            case SITE_CAPACITY ->
                Stream.concat(
                                headroom(policy).map(text -> text + " free").stream(),
                                policy.vcpusPerCore().map(ratio -> QuantityText.ratio(ratio) + ":1 vCPUs").stream())
                        .reduce((first, second) -> first + ", " + second);
            case OLDEST_WINDOWS -> policy.oldestWindows().map(version -> version + " or later");
            case SUPPORTED_WINDOWS -> Optional.of("In support").filter(_ -> policy.requireSupportedWindows());
            case CLOUD_SERVICES -> Optional.of("None").filter(_ -> !policy.allowCloudServices());
            case WITNESS_TYPE -> anyOf(policy.witnessTypes(), Phrases::witness).map(Phrases::upperFirst);
            case RESILIENCY_TYPE ->
                anyOf(policy.resiliencyTypes(), Resiliency::toString).map(Phrases::upperFirst);
            case S2D_NODES -> policy.minimumS2dNodes().map(nodes -> nodes + " or more");
            case ROUND_TRIP ->
                policy.maximumRoundTrip()
                        .map(time -> ScenarioField.ROUND_TRIP.type().formatter().apply(time) + " or less");
            case ARCHITECTURE ->
                anyOf(policy.forbiddenArchitectures(), StandardArchitecture::title)
                        .map(names -> "Not " + names);
            case HOST_MAINTENANCE, HOST_FAILURE, SITE_FAILURE ->
                need().map(policy.needs()::get)
                        .map(demand -> OrganizationPolicy.targets(demand).orElse("Covered"));
        };
    }

    private static Optional<String> headroom(OrganizationPolicy policy) {
        return policy.headroomPercent().filter(percent -> percent > 0).map(percent -> percent + "%");
    }

    private static <T> Optional<String> anyOf(List<T> types, Function<T, String> name) {
        return types.isEmpty()
                ? Optional.empty()
                : Optional.of(types.stream().map(name).collect(Collectors.joining(" or ")));
    }

    /// Returns the policy under which its rules are run. The rules on the witness and the CPU load judge two limits.
    OrganizationPolicy isolate(OrganizationPolicy policy) {
        return switch (this) {
            case SPARE_HOSTS -> policy.with(own -> own.headroomPercent = Optional.empty());
            case CLOUD_SERVICES -> policy.with(own -> own.witnessTypes = List.of());
            case WITNESS_TYPE -> policy.with(own -> own.allowCloudServices = true);
            default -> policy;
        };
    }

    /// Returns whether a result is about this limit.
    boolean covers(RuleResult result, OrganizationPolicy policy) {
        if (!rules().contains(result.rule())) {
            return false;
        }
        return switch (this) {
            case SPARE_HOSTS -> concernsRestarts(result);
            case MEMORY_HEADROOM, CPU_HEADROOM, VCPUS_PER_CORE -> !isAfterSiteFailure(result);
            case SITE_CAPACITY ->
                isAfterSiteFailure(result)
                        && (VCPUS_PER_CORE.rules().contains(result.rule())
                                ? policy.vcpusPerCore().isPresent()
                                : headroom(policy).isPresent());
            default -> true;
        };
    }

    /// VMs start whatever the CPU load is, so only a known overload counts. A low priority only affects a drain.
    private static boolean concernsRestarts(RuleResult result) {
        if (CPU_HEADROOM.rules().contains(result.rule())) {
            return result.outcome() == CheckOutcome.FAILED && !isAfterSiteFailure(result);
        }
        return result.matched(VmRestriction.class)
                .map(vms -> FailoverRestriction.valueOf(vms.restriction()))
                .map(kind -> kind == FailoverRestriction.NOT_CLUSTERED || kind == FailoverRestriction.NO_AUTO_START)
                .orElse(true);
    }

    private static boolean isAfterSiteFailure(RuleResult result) {
        return result.matched(SecondSiteStorage.class).isPresent()
                || result.matched(MemoryCapacity.class)
                        .map(MemoryCapacity::situation)
                        .or(() -> result.matched(CpuCapacity.class).map(CpuCapacity::situation))
                        .filter(situation -> situation == CapacityCase.PRIMARY_SITE_DOWN
                                || situation == CapacityCase.SECOND_SITE_DOWN)
                        .isPresent();
    }
}
