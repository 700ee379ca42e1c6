package io.faultline.planning.result;

import static io.faultline.advisor.ScenarioField.AZURE;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.LOCAL_DRIVES;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;
import static io.faultline.advisor.ScenarioField.SECOND_VOLUME;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.TO_AZURE;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_APART;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.result.verdict.Check;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the scenario values that the open questions of the design rules ask for.
public final class QuestionFields {

    private static final Set<ScenarioField<?>> AT_SECOND_SITE = Set.of(
            SECOND_SITE_HOSTS,
            SECOND_SITE_HOST_MEMORY,
            SECOND_SITE_HOST_CORES,
            SECOND_SITE_STORAGE,
            SECOND_SITE_WINDOWS,
            SECOND_SITE_CAPACITY,
            BETWEEN_SITES);

    private QuestionFields() {}

    /// Returns whether the policy or another answer makes a question pointless.
    public static boolean isRuledOut(ScenarioField<?> field, Scenario scenario) {
        if (field.equals(AZURE) || field.equals(TO_AZURE)) {
            return !scenario.policy().allowCloudServices();
        }
        return AT_SECOND_SITE.contains(field) && scenario.have().secondSite() == Told.NO;
    }

    /// Leaves out the fields that do not apply to a design.
    public static Stream<ScenarioField<?>> relevant(
            Stream<ScenarioField<?>> fields, DesignResult design, Scenario assessed) {
        return fields.filter(field -> !isRuledOut(field, assessed))
                .filter(field -> !field.equals(TO_AZURE) || design.design().replicatesTo(ReplicaTarget.AZURE_REGION));
    }

    /// Returns the fields that a check depends on.
    public static Stream<ScenarioField<?>> named(Check check) {
        return (check.fields().isEmpty() ? about(check.piece()) : check.fields()).stream();
    }

    /// Returns the likely fields for a rule that names none.
    private static List<ScenarioField<?>> about(Piece piece) {
        return switch (piece) {
            case WITNESS -> List.of(WITNESS, WITNESS_KIND, WITNESS_APART);
            case MEMORY -> List.of(HOST_MEMORY, VM_MEMORY, SECOND_SITE_HOST_MEMORY);
            case VOLUME -> List.of(SECOND_VOLUME);
            case DRIVES -> List.of(LOCAL_DRIVES, CAPACITY_DRIVES, CAPACITY_DRIVE_SIZE, CACHE_DRIVES);
            case NETWORK -> List.of(STORAGE_NETWORK);
            case LINE -> List.of(WRITES, BETWEEN_SITES, TO_AZURE);
            case WINDOWS -> List.of(WINDOWS);
            case HOSTS -> List.of(HOSTS);
            case SHARED_STORAGE -> List.of(SHARED_STORAGE);
            case DATACENTER -> List.of(DATACENTER_EDITION);
            case PROCESSORS -> List.of(PROCESSORS);
            case AZURE -> List.of(AZURE);
            case SECOND_SITE -> List.of(SECOND_SITE, SECOND_SITE_HOSTS);
            case SETTING, OTHER -> List.of();
        };
    }
}
