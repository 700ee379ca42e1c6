package io.faultline.course;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.exams.ExamStatus;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/// Lets a class build in the final exam until one deadline. It prints the seconds until all builds are graded and
/// committed, how many were waiting at the deadline, and how many lack the grade that their work deserves.
@NullMarked
public final class FinalExamWorkload {

    private FinalExamWorkload() {}

    /// Grades as many builds as the argument says. One in four leaves its VMs out of the cluster.
    public static void main(String[] args) {
        ((Logger) LoggerFactory.getLogger("ROOT")).setLevel(Level.WARN);
        var exam = new FinalExamClass();
        CourseRoom room = exam.room;
        Assignment build = exam.parts.getFirst();
        exam.school.pass(60);
        List<AttemptId> attempts = new ArrayList<>();
        for (int i = 0; i < Integer.parseInt(args[0]); i++) {
            var joined = (JoinResult.Joined) room.joining.join(
                    room.theClass().code().printed(), "Learner " + i, "10.1." + (i / 250) + "." + (i % 250));
            Attempt attempt = exam.school.start(build, joined.admission());
            boolean complete = i % 4 != 0;
            exam.solve(attempt, line -> complete || !line.startsWith("Add-ClusterVirtualMachineRole"));
            attempts.add(attempt.id());
        }
        exam.school.pass(61);
        room.atTheDesk();
        long waiting = exam.school.exams.status(build.id()).learners().stream()
                .filter(learner -> learner.progress() == ExamStatus.Progress.TIME_UP)
                .count();
        long start = System.nanoTime();
        exam.school.tick();
        double seconds = (System.nanoTime() - start) / 1e9;

        Map<AttemptId, Integer> earned = room.bench.standings.of(attempts).stream()
                .filter(standing -> standing.handedIn().isPresent())
                .collect(Collectors.toMap(Standing::attempt, Standing::earned));
        long wrong = IntStream.range(0, attempts.size())
                .filter(i -> {
                    Integer points = earned.get(attempts.get(i));
                    return points == null || (i % 4 == 0 ? points >= 60 : points != 100);
                })
                .count();
        System.out.println(seconds + " " + waiting + " " + wrong);
        System.exit(0);
    }
}
