package io.faultline.bench;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Does the steps that the queue does for a page, until the recommended card has one failure simulated. Prints the
/// runs of that failure, one per line, and then the milliseconds of CPU time after the assessment.
///
/// It also runs on the classes of the last release, which has them in other packages and knows no selection.
@NullMarked
public final class VisibleFailureRun {
    private static final String ANALYSIS = "io.faultline.planning.workshop.analysis";
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private VisibleFailureRun() {}

    /// Takes the scenario file, and `HOST` or `SITE`. The first of two rounds warms up the process.
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        Scenario scenario = Scenario.of(args[0], Files.readString(Path.of(args[0])));
        Need need = args[1].equals("HOST") ? Need.UNPLANNED_HOST_FAILURE : Need.SITE_DISASTER;
        Advisor advisor = Advisor.shipped().warm();

        Object first = open(advisor, scenario);
        while (proof(first).isEmpty()) {
            step(first, args[1], need);
        }
        runs(proof(first).orElseThrow(), need).forEach(System.out::println);

        Object second = open(advisor, scenario);
        long start = THREADS.getCurrentThreadCpuTime();
        boolean shown = false;
        while (!shown) {
            shown = step(second, args[1], need);
        }
        System.out.println((double) (THREADS.getCurrentThreadCpuTime() - start) / 1e6);
    }

    private static Object open(Advisor advisor, Scenario scenario) throws ReflectiveOperationException {
        Class<?> type = find(ANALYSIS + ".ScenarioAnalysis")
                .or(() -> find("io.faultline.workshop.analysis" + ".ScenarioAnalysis"))
                .orElseThrow();
        Constructor<?> constructor = type.getConstructors()[0];
        Object gate = constructor.getParameterTypes()[2].getConstructor().newInstance();
        Object analysis = constructor.newInstance(advisor, scenario, gate);
        get(analysis, "assessment");
        return analysis;
    }

    /// Does one step, and returns whether the card has the verdict and the impact of the failure.
    private static boolean step(Object analysis, String failure, Need need) throws ReflectiveOperationException {
        Optional<Method> focused = Arrays.stream(analysis.getClass().getMethods())
                .filter(method -> method.getName().equals("step") && method.getParameterCount() == 1)
                .findFirst();
        if (focused.isEmpty()) {
            get(analysis, "step");
            return proof(analysis).isPresent();
        }
        Object focus = Class.forName(ANALYSIS + ".CardFocus")
                .getConstructor(int.class, String.class)
                .newInstance(0, failure);
        focused.get().invoke(analysis, List.of(focus));
        Object design = list(analysis, "designs").getFirst();
        for (Object verdict : list(design, "requirements")) {
            if (get(verdict, "need") == need && get(verdict, "isSimulated").equals(false)) {
                return false;
            }
        }
        return !list(design, "impacts").isEmpty();
    }

    private static Optional<Object> proof(Object analysis) throws ReflectiveOperationException {
        Object proofs = get(get(analysis, "progress"), "proofs");
        return proofs instanceof Map<?, ?> byDesign
                ? Optional.ofNullable(byDesign.get(0))
                : ((List<?>) proofs).stream().findFirst().map(Object.class::cast);
    }

    /// Returns the time and the fault of each run.
    private static List<String> runs(Object proof, Need need) throws ReflectiveOperationException {
        List<String> faults = new ArrayList<>();
        for (Object evidence : list(proof, "evidence")) {
            if (get(evidence, "need") == need) {
                for (Object run : list(evidence, "runs")) {
                    faults.add((String) get(list(run, "done").getFirst(), "timed"));
                }
            }
        }
        return faults;
    }

    private static Optional<Class<?>> find(String name) {
        try {
            return Optional.of(Class.forName(name));
        } catch (ClassNotFoundException inAnotherBuild) {
            return Optional.empty();
        }
    }

    private static List<?> list(Object owner, String method) throws ReflectiveOperationException {
        return (List<?>) get(owner, method);
    }

    private static Object get(Object owner, String method) throws ReflectiveOperationException {
        return owner.getClass().getMethod(method).invoke(owner);
    }
}
