package io.faultline.advisor.drools;

import io.faultline.advisor.Need;
import io.faultline.advisor.Processor;
import java.util.EnumSet;
import java.util.Set;

/// A version of the facts: what they mean to a rule, and which inputs its author could know.
public enum FactModel {
    /// Offers exist only for the six founding technologies; [V1Facts] has all differences.
    V1,
    /// Adds further technologies, planned site moves, storage pools and replication.
    V2,
    /// Adds [LibraryLimits], data loss with transfer time, and link headroom. The facts of [#V2] keep their meaning.
    V3,
    /// Adds the facts of a design in `advisor.facts`, which design rules judge. The other facts are those of [#V3].
    V4,
    /// Adds design facts for prerequisites and architectures. The facts of [#V4] keep their meaning.
    V5,
    /// Adds design facts about the current state, and further figures. The facts of [#V5] keep their meaning.
    V6,
    /// Suites expect the heartbeat timeout of 20 s from Windows Server 2019. The facts are those of [#V6].
    V7;

    public static final FactModel CURRENT = V7;

    private static final Set<Need> V1_NEEDS =
            EnumSet.range(Need.PLANNED_HOST_MAINTENANCE, Need.STORAGE_MOVE_WITHOUT_DOWNTIME);
    private static final Set<Need> V2_NEEDS = EnumSet.range(Need.PLANNED_HOST_MAINTENANCE, Need.PLANNED_SITE_MOVE);
    private static final Set<String> V2_GENERATIONS = Set.of(
            "Haswell",
            "Broadwell",
            "Skylake",
            "Cascade Lake",
            "Ice Lake",
            "Sapphire Rapids",
            "Emerald Rapids",
            "Naples",
            "Rome",
            "Milan",
            "Genoa",
            "Turin");

    /// Returns the value of `factModel` in `library.yaml`.
    public int number() {
        return switch (this) {
            case V1 -> 1;
            case V2 -> 2;
            case V3 -> 3;
            case V4 -> 4;
            case V5 -> 5;
            case V6 -> 6;
            case V7 -> 7;
        };
    }

    public boolean knows(Need need) {
        return switch (this) {
            case V1 -> V1_NEEDS.contains(need);
            case V2 -> V2_NEEDS.contains(need);
            case V3, V4, V5, V6, V7 -> true;
        };
    }

    public boolean knows(Processor processor) {
        return switch (this) {
            case V1, V2 -> processor.generation().isEmpty() || V2_GENERATIONS.contains(processor.generation());
            case V3, V4, V5, V6, V7 -> true;
        };
    }
}
