package io.faultline.testing;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.search.Assessor;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.ConcurrentLruCache;

/// Assesses a scenario with the shipped rules once for all tests of a JVM. A test of repeatability needs its own
/// [Assessor].
@NullMarked
public final class SharedAssessments {
    private static final ConcurrentLruCache<Scenario, Assessment> RECENT =
            new ConcurrentLruCache<>(128, new Assessor(Advisor.shipped())::assess);

    private SharedAssessments() {}

    public static Assessment of(Scenario scenario) {
        return RECENT.get(scenario);
    }
}
