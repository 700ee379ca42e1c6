package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.lab.Lab;
import io.faultline.lab.course.FinalExamPlan;
import io.faultline.lab.reader.CustomerSeries;
import io.faultline.workbench.library.Labs;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;

/// Chooses the seed of an assigned lab. A repeated build of the final exam draws another customer while any remain,
/// because the result of a build shows the reference design.
@NullMarked
@Component
public final class CustomerSeeds {

    private static final int CANDIDATES = 400;

    private final AssignedAttempts attempts;
    private final Labs labs;

    CustomerSeeds(AssignedAttempts attempts, Labs labs) {
        this.attempts = attempts;
        this.labs = labs;
    }

    /// Returns the first seed, from the attempt's own on, whose customer the learner has had least often.
    ///
    /// @param number of the attempt, counted from 1
    /// @param seeds the secret seed for each number
    public long choose(Assignment assignment, PersonId learner, int number, IntToLongFunction seeds) {
        if (number == 1 || !assignment.lab().id().equals(FinalExamPlan.BUILD_ID)) {
            return seeds.applyAsLong(number);
        }
        List<Optional<String>> earlier = attempts.findDraws(assignment.id(), learner).stream()
                .map(draw ->
                        CustomerSeries.customerOf(labs.lab(FinalExamPlan.BUILD_ID, draw.contentHash()), draw.seed()))
                .toList();
        Lab series = labs.lab(FinalExamPlan.BUILD_ID, assignment.lab().hash());
        return Collections.min(
                IntStream.range(number, number + CANDIDATES)
                        .mapToObj(seeds::applyAsLong)
                        .toList(),
                Comparator.comparingInt(
                        seed -> Collections.frequency(earlier, CustomerSeries.customerOf(series, seed))));
    }
}
