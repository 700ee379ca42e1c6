package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.workbench.BenchRoom;
import io.faultline.workbench.Screen;
import io.faultline.workbench.model.AttemptAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NullMarked
class HangingCommitTest {
    private final ExamClass school = new ExamClass();
    private final BenchRoom bench = school.room.bench;

    private record Seen(boolean saved, boolean ready, boolean paused) {}

    @AfterEach
    void signOut() {
        school.room.accounts.actAsNobody();
    }

    @Test
    void aCommitThatHangsShowsOnThePageAndThenBecomesAnOutage() {
        var attempt = school.start(school.exam(ExamClass.HOUR), school.zoe);
        var screen = new Screen();
        attempt.subscribe(screen, () -> {});
        school.passWhileUp(10);
        List<Seen> seen = new ArrayList<>();
        Runnable observe = () -> {
            school.room.get(ExamClock.class).tick();
            seen.add(new Seen(
                    !screen.last().isSavingDelayed(),
                    bench.isReady(),
                    attempt.access().state() == AttemptAccess.State.PAUSED));
        };

        for (int seconds : List.of(2, 3, 10)) {
            var _ = attempt.enter("Set-VM WEB01 -Notes n" + seconds);
            bench.commitAfterHanging(Duration.ofSeconds(seconds), observe);
        }
        bench.tick();
        observe.run();

        assertThat(seen)
                .containsExactly(
                        new Seen(true, true, false),
                        new Seen(false, true, false),
                        new Seen(false, false, true),
                        new Seen(true, true, false));
    }
}
