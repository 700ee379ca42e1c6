package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.CLUSTER_NETWORK;
import static io.faultline.lab.health.HealthFact.CLUSTER_ONLINE;
import static io.faultline.lab.health.HealthFact.HOST_NETWORK;
import static io.faultline.lab.health.HealthFact.HOST_ONLINE;
import static io.faultline.lab.health.HealthFact.NETWORK;
import static io.faultline.lab.health.HealthFact.NODE_MEMBER;
import static io.faultline.lab.health.HealthFact.SITE_LINK;

import io.faultline.lab.health.DamageLevel;
import io.faultline.lab.health.HealthFact;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Adds the readings of one object to a list. The problem text identifies the aspect, unless one is given.
record ObjectReadings(List<HealthReading> target, int object, String name, Set<HealthFact> causes) {

    /// The facts whose loss can stop other objects from working.
    static final Set<HealthFact> OUTAGES =
            Set.of(HOST_ONLINE, HOST_NETWORK, NODE_MEMBER, CLUSTER_ONLINE, CLUSTER_NETWORK, NETWORK, SITE_LINK);

    ObjectReadings(List<HealthReading> target, int object, String name) {
        this(target, object, name, Set.of());
    }

    ObjectReadings causedBy(HealthFact... facts) {
        Set<HealthFact> all = EnumSet.noneOf(HealthFact.class);
        all.addAll(causes);
        Collections.addAll(all, facts);
        return new ObjectReadings(target, object, name, all);
    }

    ObjectReadings causedByOutageOr(HealthFact... facts) {
        return causedBy(OUTAGES.toArray(HealthFact[]::new)).causedBy(facts);
    }

    void condition(HealthFact fact, boolean healthy, String problem) {
        add(fact, problem, healthy ? 1 : 0, HealthReading.Scale.CONDITION, problem);
    }

    void option(HealthFact fact, boolean present, String problem) {
        add(fact, problem, present ? 1 : 0, HealthReading.Scale.OPTION, problem);
    }

    void presence(HealthFact fact, String problem) {
        add(fact, problem, 1, HealthReading.Scale.PRESENCE, problem);
    }

    void amount(HealthFact fact, long level, String problem) {
        add(fact, problem, level, HealthReading.Scale.AMOUNT, problem);
    }

    void add(HealthFact fact, String aspect, long level, HealthReading.Scale scale, String problem) {
        add(fact, aspect, level, scale, problem, fact.level());
    }

    /// Adds an aspect whose loss has another level than that of its fact.
    void add(HealthFact fact, boolean healthy, HealthReading.Scale scale, String problem, DamageLevel damage) {
        add(fact, problem, healthy ? 1 : 0, scale, problem, damage);
    }

    private void add(
            HealthFact fact, String aspect, long level, HealthReading.Scale scale, String problem, DamageLevel damage) {
        target.add(new HealthReading(
                new HealthReading.Key(fact, object, aspect), name, level, scale, problem, causes, damage));
    }
}
