package io.faultline.lti;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The rules of a final exam as the manual states them. Times are minutes, and points are whole numbers from 0 to 100.
@NullMarked
final class FinalExamModel {

    static final int PARTS = 4;
    private static final int[] SHARES = {55, 15, 15, 15};
    private static final int PASS_MARK = 60;

    /// The result of a sitting, in hundredths of a point.
    record Result(int hundredths, boolean passed) {}

    /// The final grade of a part in the sittings that had started when it was given, or else in the first.
    record PartOverride(int points, int sittings) {}

    /// What one learner has done and been granted.
    static final class Learner {
        final List<Map<Integer, Integer>> sittings = new ArrayList<>();
        final Map<Integer, PartOverride> overrides = new HashMap<>();
        int extraMinutes;
        OptionalInt attempts = OptionalInt.empty();
        OptionalInt makeUpCloses = OptionalInt.empty();

        /// The sitting that the make-up has become, or 0.
        int makeUpSitting;
    }

    int now;
    int closes;
    int attempts = 1;
    int weight;
    boolean released;
    boolean removed;

    /// Returns the sitting in which a learner can take a part now, or 0.
    int sittingFor(Learner learner, int part) {
        int sitting = nextSitting(learner, part);
        if (removed || !isOpen(learner, part)) {
            return 0;
        }
        boolean earlierUnfinished = sitting > learner.sittings.size()
                && !learner.sittings.isEmpty()
                && learner.sittings.getLast().size() < PARTS;
        return hasMakeUp(learner, part) || (!earlierUnfinished && sitting <= learner.attempts.orElse(attempts))
                ? sitting
                : 0;
    }

    void take(Learner learner, int part, int points) {
        int sitting = sittingFor(learner, part);
        if (hasMakeUp(learner, part)) {
            learner.makeUpSitting = sitting;
        }
        if (sitting > learner.sittings.size()) {
            learner.sittings.add(new HashMap<>());
        }
        learner.sittings.get(sitting - 1).put(part, points);
    }

    /// Returns whether a learner is between two parts of a sitting.
    boolean isClosedBook(Learner learner) {
        return !learner.sittings.isEmpty()
                && IntStream.range(0, PARTS).anyMatch(part -> sittingFor(learner, part) == learner.sittings.size());
    }

    /// Returns the best finished sitting. Somebody who missed everything has a first sitting with 0 points.
    Optional<Result> result(Learner learner) {
        return IntStream.rangeClosed(1, Math.max(1, learner.sittings.size()))
                .mapToObj(sitting -> result(learner, sitting))
                .flatMap(Optional::stream)
                .max(Comparator.comparing(Result::passed).thenComparingInt(Result::hundredths));
    }

    private Optional<Result> result(Learner learner, int sitting) {
        Map<Integer, Integer> points =
                new HashMap<>(sitting > learner.sittings.size() ? Map.of() : learner.sittings.get(sitting - 1));
        learner.overrides.forEach((part, override) -> {
            if (sitting <= Math.max(1, override.sittings())) {
                points.put(part, override.points());
            }
        });
        int hundredths = 0;
        for (int part = 0; part < PARTS; part++) {
            if (!points.containsKey(part) && isOpen(learner, part) && nextSitting(learner, part) == sitting) {
                return Optional.empty();
            }
            hundredths += SHARES[part] * points.getOrDefault(part, 0);
        }
        return Optional.of(
                points.getOrDefault(0, 0) < PASS_MARK
                        ? new Result(hundredths * (PASS_MARK - 1) / 10_000 * 100, false)
                        : new Result(hundredths, hundredths >= PASS_MARK * 100));
    }

    private boolean isOpen(Learner learner, int part) {
        return hasMakeUp(learner, part)
                ? now < learner.makeUpCloses.orElseThrow()
                : !released && now < closes + learner.extraMinutes;
    }

    private int nextSitting(Learner learner, int part) {
        int started = learner.sittings.size();
        if (hasMakeUp(learner, part)) {
            return learner.makeUpSitting > 0 ? learner.makeUpSitting : started + 1;
        }
        return started > 0 && !learner.sittings.getLast().containsKey(part) ? started : started + 1;
    }

    private boolean hasMakeUp(Learner learner, int part) {
        return released
                && learner.makeUpCloses.isPresent()
                && (learner.makeUpSitting == 0
                        || !learner.sittings.get(learner.makeUpSitting - 1).containsKey(part));
    }
}
