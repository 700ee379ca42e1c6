package io.faultline.ui.course.live;

import static io.faultline.ui.course.live.Learners.ADA;
import static io.faultline.ui.course.live.Learners.BO;
import static io.faultline.ui.course.live.Learners.CY;
import static io.faultline.ui.course.live.Learners.away;
import static io.faultline.ui.course.live.Learners.free;
import static io.faultline.ui.course.live.Learners.here;
import static io.faultline.ui.course.live.Learners.room;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.classes.Member;
import io.faultline.course.live.ClassActivity;
import io.faultline.testing.Screens;
import io.faultline.workbench.model.AttemptId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RoomTest {

    @Test
    void whoeverIsStuckComesFirstAndTheOneWhoHasWaitedLongestBeforeTheOthers() {
        var room = room(here(ADA, 40, 11, 1), here(BO, 40, 25, 1), here(CY, 40, 2, 1));
        assertThat(room.seats()).extracting(seat -> seat.who().name()).containsExactly("Bo", "Ada", "Cy");
        assertThat(room.seats())
                .extracting(Seat::says)
                .containsExactly("Stuck for 25 min", "Stuck for 11 min", "No progress for 2 min");
        assertThat(room.stuck()).isEqualTo(2);
        assertThat(room.here()).isEqualTo(3);
    }

    @Test
    void nobodyIsStuckBeforeTwiceTheUsualTimeOfAStep() {
        assertThat(room(here(ADA, 40, 9, 1)).stuck()).isZero();
        assertThat(room(here(ADA, 40, 10, 1)).stuck()).isEqualTo(1);
    }

    @Test
    void aLunchBreakMakesNobodyStuck() {
        var room = room(here(ADA, 3, 70, 1));
        assertThat(room.stuck()).isZero();
        assertThat(room.seats().getFirst().says()).isEqualTo("No progress for 3 min");
    }

    @Test
    void whoeverHasDoneAllStepsIsNotStuck() {
        var room = room(here(ADA, 40, 30, 4));
        assertThat(room.stuck()).isZero();
        assertThat(room.seats().getFirst().says()).isEqualTo("All steps done");
    }

    @Test
    void whoeverIsAwayIsNotStuckAndWhoeverNeverCameStandsLast() {
        var room = room(away(BO, 30), here(CY, 1, 1, 0));
        assertThat(room.seats()).extracting(seat -> seat.who().name()).containsExactly("Cy", "Bo", "Ada");
        assertThat(room.seats())
                .extracting(Seat::says)
                .containsExactly("No progress for 1 min", "Last active 30 min ago", "No activity in 24 h");
        assertThat(room.joined()).isEqualTo(3);
    }

    @Test
    void atAFreeBenchThereAreNoStepsToBeStuckAt() {
        var seat = room(free(ADA)).seats().getFirst();
        assertThat(seat.state()).isEqualTo(Seat.State.HERE);
        assertThat(seat.progress()).isEmpty();
        assertThat(seat.says()).isEqualTo("Online, started 9 min ago");
    }

    @Test
    void ofSeveralAttemptsTheOneThatIsWatchedCounts() {
        var seat = room(away(ADA, 1), free(ADA)).seats().getFirst();
        assertThat(seat.attempt()).contains(new AttemptId(200));
    }

    @Test
    void peopleOfOtherClassesAreNotSeated() {
        var other = new Person(new PersonId(9), "Else", Role.LEARNER);
        assertThat(room(here(other, 1, 1, 1)).here()).isZero();
    }

    @Test
    void aSecondLaterTheRoomLooksTheSame() {
        var presences = List.of(here(ADA, 40, 25, 1), away(BO, 30));
        var later = Room.of(
                Learners.ROSTER,
                presences,
                ClassActivity.NONE,
                _ -> Learners.MINUTES,
                Room.STUCK_FIRST,
                Learners.NOW.plusSeconds(1));
        assertThat(later).isEqualTo(room(presences.get(0), presences.get(1)));
    }

    @Test
    void theChartCountsLearnersByTheStepsBehindThem() {
        assertThat(room(here(ADA, 1, 1, 0), here(BO, 1, 1, 2), here(CY, 1, 1, 2))
                        .bySteps())
                .containsExactly(1, 0, 2, 0, 0);
    }

    @Test
    void aLearnerWhoWorkedAheadIsAtTheFirstOpenStep() {
        Room room = room(Learners.withFirstStepOpen(ADA, 1));

        assertThat(room.bySteps()).containsExactly(1, 0, 0, 0, 0);
        assertThat(SeatCard.doing(room.seats().getFirst())).startsWith("1 · ");
    }

    @Test
    void attemptsAtDifferentLabsMakeNoChart() {
        assertThat(room(free(ADA), free(BO)).bySteps()).isEmpty();
    }

    @Test
    void anAssignmentAndPracticeOfTheSameLabMakeNoChart() {
        var assigned = here(ADA, 1, 1, 0);
        var activity =
                new ClassActivity(Set.of(), Map.of(assigned.attempt(), "Midterm"), Map.of(), List.of(), Map.of());
        var room = Room.of(
                Learners.ROSTER,
                List.of(assigned, here(BO, 1, 1, 0)),
                activity,
                _ -> Learners.MINUTES,
                Room.STUCK_FIRST,
                Learners.NOW);
        assertThat(room.bySteps()).isEmpty();
    }

    @Test
    void aLearnerWhoWantsHelpIsFlaggedAndComesFirst() {
        var ada = new Person(new PersonId(1), "Ada", Role.LEARNER);
        var bo = new Person(new PersonId(2), "Bo", Role.LEARNER);
        var members = List.of(new Member(ada, Instant.EPOCH), new Member(bo, Instant.EPOCH));
        var quiet = Room.of(members, List.of(), ClassActivity.NONE, _ -> 0, Room.BY_NAME, Instant.EPOCH);

        var seats = quiet.withHelpRequests(Set.of(bo.id()), true).seats();

        assertThat(Screens.text(new SeatCard(seats.getFirst()))).contains("Bo", "Help requested");
        assertThat(Screens.text(new SeatCard(seats.getLast()))).doesNotContain("Help requested");
        assertThat(quiet.withHelpRequests(Set.of(bo.id()), false).seats())
                .extracting(Seat::who)
                .containsExactly(ada, bo);
    }
}
