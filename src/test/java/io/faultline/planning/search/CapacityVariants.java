package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.BACKUP_LINK;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CONCURRENT_VM_STARTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.RESTORE_RATE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.TO_AZURE;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Scales one capacity of a scenario, or its targets.
@NullMarked
final class CapacityVariants {

    private static final List<ScenarioField<Long>> CAPACITIES = List.of(
            HOST_MEMORY,
            SECOND_SITE_HOST_MEMORY,
            BETWEEN_SITES,
            TO_AZURE,
            STORAGE_NETWORK,
            CAPACITY_DRIVE_SIZE,
            SECOND_SITE_STORAGE,
            BACKUP_LINK,
            RESTORE_RATE);
    private static final List<ScenarioField<Integer>> COUNTS =
            List.of(HOST_CORES, SECOND_SITE_HOST_CORES, CAPACITY_DRIVES, CONCURRENT_VM_STARTS);

    private CapacityVariants() {}

    static Map<String, Scenario> of(Scenario scenario, LongUnaryOperator scale) {
        Map<String, Scenario> variants = new LinkedHashMap<>();
        Holdings have = scenario.have();
        CAPACITIES.forEach(field -> have.get(field)
                .ifPresent(value ->
                        variants.put(field.key(), scenario.withHoldings(have.with(field, scale.applyAsLong(value))))));
        COUNTS.forEach(field -> have.get(field)
                .ifPresent(value -> variants.put(
                        field.key(), scenario.withHoldings(have.with(field, (int) scale.applyAsLong(value))))));
        UnaryOperator<Answer<Duration>> scaled = target -> target.optional()
                .map(time -> Answer.of(Duration.ofSeconds(scale.applyAsLong(time.toSeconds()))))
                .orElse(target);
        Map<Need, Demand> demands = new EnumMap<>(scenario.demands());
        demands.replaceAll((need, demand) ->
                new Demand(need, demand.wanted(), scaled.apply(demand.rpo()), scaled.apply(demand.rto())));
        variants.put("time for the targets", scenario.withDemands(demands));
        return variants;
    }
}
