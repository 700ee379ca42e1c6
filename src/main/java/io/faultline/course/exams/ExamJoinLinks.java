package io.faultline.course.exams;

import io.faultline.course.classes.JoinCode;
import io.faultline.course.store.CourseTables;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/// Recognizes the join links of classes with an exam, before a session exists. Thread-safe.
///
/// On a busy server, the answer shows whether a code is right. So after too many unknown codes no link is
/// recognized for some minutes, and learners type their code into the join page instead.
@Component
public final class ExamJoinLinks {
    private static final int MAX_UNKNOWN_CODES = 60;
    private static final Duration GUESS_PERIOD = Duration.ofMinutes(10);
    private static final Duration CACHE_TIME = Duration.ofSeconds(2);

    private record Answer(boolean exam, Instant expires) {}

    private final Map<JoinCode, Answer> answers = new HashMap<>();
    private final Set<JoinCode> unknownCodes = new HashSet<>();
    private final CourseTables classes;
    private final CurrentExams exams;
    private final InstantSource clock;
    private Instant periodEnd = Instant.MIN;

    ExamJoinLinks(CourseTables classes, CurrentExams exams, InstantSource clock) {
        this.classes = classes;
        this.exams = exams;
        this.clock = clock;
    }

    public boolean leadsToExam(String typedCode) {
        return JoinCode.read(typedCode).filter(this::hasExam).isPresent();
    }

    private synchronized boolean hasExam(JoinCode code) {
        Instant now = clock.instant();
        if (now.isAfter(periodEnd)) {
            periodEnd = now.plus(GUESS_PERIOD);
            unknownCodes.clear();
            answers.clear();
        }
        if (unknownCodes.size() >= MAX_UNKNOWN_CODES) {
            return false;
        }
        Answer answer = answers.get(code);
        if (answer == null || now.isAfter(answer.expires())) {
            var found = classes.classBy(code);
            if (found.isEmpty()) {
                unknownCodes.add(code);
            }
            answer = new Answer(found.isPresent() && exams.existIn(found.get().id()), now.plus(CACHE_TIME));
            answers.put(code, answer);
        }
        return answer.exam();
    }
}
