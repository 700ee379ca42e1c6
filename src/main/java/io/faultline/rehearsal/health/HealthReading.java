package io.faultline.rehearsal.health;

import io.faultline.lab.health.DamageLevel;
import io.faultline.lab.health.HealthFact;
import java.util.Set;

/// The value of one aspect of a health fact for one object.
///
/// @param level   higher is better
/// @param problem the sentence for a worse level, with `%s` for the object's name
/// @param causes  the facts whose loss would explain a worse level; a fact about a VM explains only that VM,
///                except possible owners, which also bind the VMs that move with it
/// @param damage  what a worse level costs
public record HealthReading(
        Key key, String name, long level, Scale scale, String problem, Set<HealthFact> causes, DamageLevel damage) {

    /// Identifies a reading across states.
    ///
    /// @param object the object's index, which is never reused, unlike its name
    public record Key(HealthFact fact, int object, String aspect) {}

    /// How a level is compared.
    public enum Scale {
        /// Positive if healthy, which is also expected where the start has no such reading.
        CONDITION,
        /// Positive if present. A new object need not have it.
        OPTION,
        /// As [#OPTION], and also lost if the reading disappears.
        PRESENCE,
        /// Only compared with the start.
        AMOUNT,
        /// Unhealthy because its cluster lacks memory or quorum. Which VM that affects depends on placement, so the
        /// cluster's reading is compared instead.
        CLUSTER_WIDE
    }

    public HealthFact fact() {
        return key.fact();
    }

    HealthReading withoutCauses() {
        return new HealthReading(key, name, level, scale, problem, Set.of(), damage);
    }

    boolean isUnhealthy() {
        return scale != Scale.AMOUNT && level <= 0;
    }

    boolean isExplainedBy(HealthReading other) {
        return causes.contains(other.fact())
                && (!other.fact().isAboutVm()
                        || other.fact() == HealthFact.VM_OWNERS
                        || key.object() == other.key().object());
    }
}
