package io.faultline.bench;

import io.faultline.audit.CustomerGenerator;
import io.faultline.audit.DesignAudit;
import io.faultline.planning.InProcessProduct;
import io.faultline.planning.search.VerdictProperties;
import io.faultline.planning.simulation.DesignProperties;
import io.faultline.planning.simulation.RandomScenarios;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/// Checks the properties of the advisor's designs on more and larger scenarios than the test does.
final class DesignsBench {
    private DesignsBench() {}

    static void run(Options options) {
        int first = options.number("--from", 1);
        boolean audited = audit(first, options.number("--customers", 1_000));
        boolean small =
                check("scenarios of up to 200 VMs", first, options.number("--seeds", 3_000), 2, RandomScenarios::small);
        boolean large = check(
                "scenarios of 64 hosts and 8,000 VMs",
                first,
                options.number("--full-size", 10),
                1,
                RandomScenarios::fullSize);
        boolean verdicts = checkVerdicts(first, options.number("--seeds", 3_000));
        if (!audited || !small || !large || !verdicts) {
            System.exit(1);
        }
    }

    private static boolean audit(int first, int count) {
        var audit = new DesignAudit(new InProcessProduct());
        LongStream.range(first, first + count)
                .parallel()
                .mapToObj(CustomerGenerator::draw)
                .forEach(audit::check);
        Map<String, List<String>> violations = audit.findings().violations();
        audit.findings().applied().forEach((check, applied) -> {
            List<String> failed = violations.getOrDefault(check, List.of());
            System.out.println(check + ": " + failed.size() + " of " + applied + " violated");
            failed.forEach(evidence -> System.out.println("  " + evidence));
        });
        Goal.atLeast("audited customers with a passing design", audit.passing(), count / 2.0);
        return violations.isEmpty();
    }

    private static boolean checkVerdicts(int first, int count) {
        VerdictProperties properties = new VerdictProperties();
        for (long seed = first; seed < first + count; seed++) {
            properties.check(seed, RandomScenarios.small(seed));
        }
        properties.violations().forEach(System.out::println);
        properties.displaced().forEach(System.out::println);
        System.out.println("calculated verdicts: " + properties.violations().size()
                + " violations; changes applied for " + properties.applied() + " designs");
        System.out.println(
                properties.displaced().size() + " designs gave way to one that is as good after their changes");
        return properties.violations().isEmpty();
    }

    private static boolean check(String what, int first, int count, int runs, LongFunction<String> scenarios) {
        DesignProperties properties = new DesignProperties(runs);
        for (long seed = first; seed < first + count; seed++) {
            int known = properties.violations().size();
            properties.check(seed, scenarios.apply(seed));
            properties.violations().stream().skip(known).forEach(System.out::println);
        }
        System.out.println(count + " " + what + ": " + properties.violations().size() + " violations");
        System.out.println("  verdicts: " + properties.verdicts());
        System.out.println("  Met and Met if replayed: " + properties.replayed());
        return properties.violations().isEmpty();
    }
}
