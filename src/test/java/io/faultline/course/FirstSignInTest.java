package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.Admission;
import io.faultline.account.Guesses;
import io.faultline.account.SignInResult;
import io.faultline.account.credentials.ReturnKey;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.administration.Undo;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.FirstSignInResult;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.enrollment.RosterMembers;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.course.membership.LearnerWork;
import io.faultline.course.membership.RosterChange;
import io.faultline.course.membership.RosterMember;
import io.faultline.course.roster.RosterChoices;
import io.faultline.course.roster.RosterFile;
import io.faultline.course.roster.RosterResult;
import io.faultline.course.roster.RosterResult.NewLearner;
import io.faultline.course.roster.RosterRow;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class FirstSignInTest {

    private static final String HERE = "10.0.0.1";

    private final CourseRoom room = new CourseRoom().started();
    private final RosterMembers members = room.get(RosterMembers.class);
    private final ClassId id = room.theClass().id();
    private final String classCode = room.theClass().code().printed();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void aCodeWorksOnceAndIsExchangedForAPhrase() {
        NewLearner zoe = imported("Zoë").getFirst();
        assertThat(statuses()).containsExactly(LearnerStatus.NOT_SIGNED_IN);

        String typed = " " + zoe.code().printed().toLowerCase(Locale.ROOT).replace('-', ' ');
        var accepted = confirm((FirstSignInResult.Accepted) room.joining.firstSignIn(typed, HERE));

        assertThat(accepted.admission().person()).isEqualTo(zoe.person());
        assertThat(accepted.admission().mustChangePassword()).isFalse();
        assertThat(signedIn("zoe", accepted.phrase())).contains(zoe.person());
        assertThat(use(zoe)).isInstanceOf(FirstSignInResult.Refused.class);
        assertThat(statuses()).containsExactly(LearnerStatus.HAS_PHRASE);
    }

    @Test
    void aCodeStaysValidUntilOnePhraseIsConfirmed() {
        NewLearner zoe = imported("Zoë").getFirst();
        var abandoned = (FirstSignInResult.Accepted) use(zoe);
        assertThat(statuses()).containsExactly(LearnerStatus.NOT_SIGNED_IN);
        assertThat(signedIn("Zoë", abandoned.phrase())).isEmpty();

        ReturnKey phrase = accept(zoe).phrase();

        assertThat(room.joining.confirmPhrase(abandoned)).isEmpty();
        assertThat(signedIn("Zoë", phrase)).contains(zoe.person());
    }

    @Test
    void aPhraseCannotBeConfirmedAfterANewCodeOrARemoval() {
        var offers = imported("Zoë\nBo").stream()
                .map(code -> (FirstSignInResult.Accepted) use(code))
                .toList();

        members.issueCode(id, offers.getFirst().learner().id());
        members.remove(id, offers.getLast().learner().id());

        assertThat(offers).map(room.joining::confirmPhrase).containsExactly(Optional.empty(), Optional.empty());
    }

    @Test
    void newCodesReplaceOnlyTheUnusedOnes() {
        List<NewLearner> first = imported("Zoë\nBo\nCy");
        ReturnKey phrase = accept(first.getFirst()).phrase();
        members.remove(id, first.getLast().person().id());

        List<NewLearner> second = members.issueUnusedCodes(id);

        assertThat(second).extracting(code -> code.person().name()).containsExactly("Bo");
        assertThat(use(first.get(1))).isInstanceOf(FirstSignInResult.Refused.class);
        assertThat(use(second.getFirst())).isInstanceOf(FirstSignInResult.Accepted.class);
        assertThat(signedIn("Zoë", phrase)).isPresent();
        assertThat(room.audited(AuditKind.SIGN_IN_CODE_ISSUED)).hasSize(1);
    }

    @Test
    void aNewCodeEndsThePhraseEvenWhileItIsStillOnTheScreen() {
        var thief = accept(imported("Zoë").getFirst());
        Person zoe = thief.admission().person();
        assertThat(room.joining.mayStillEnter(thief.admission())).isTrue();

        NewLearner again = members.issueCode(id, zoe.id());

        assertThat(room.joining.mayStillEnter(thief.admission())).isFalse();
        assertThat(signedIn("Zoë", thief.phrase())).isEmpty();
        assertThat(signedIn("Zoë", accept(again).phrase())).contains(zoe);
    }

    @Test
    void guessingCodesIsLimitedPerAddress() {
        NewLearner zoe = imported("Zoë").getFirst();
        var address = Guesses.Target.address(HERE);
        IntStream.range(1, address.atOnce()).forEach(_ -> room.accounts.guesses.begin(address));

        assertThat(room.joining.firstSignIn("2222-2222-2222-2222", HERE)).isInstanceOf(FirstSignInResult.Refused.class);
        assertThat(use(zoe)).isEqualTo(new FirstSignInResult.TooSoon(10));
        assertThat(room.joining.firstSignIn(zoe.code().printed(), "10.0.0.2"))
                .isInstanceOf(FirstSignInResult.Accepted.class);
    }

    @Test
    void aRosterOnlyClassAnswersEveryNameAlike() {
        NewLearner zoe = imported("Zoë").getFirst();
        members.setRosterOnly(id, true);
        members.setRosterOnly(id, true);

        assertThat(List.of("Zoë", "Lukasz, Zoe", ""))
                .map(name -> room.joining.join(classCode, name, HERE))
                .containsOnly(new JoinResult.RosterOnly());
        assertThat(use(zoe)).isInstanceOf(FirstSignInResult.Accepted.class);
        assertThat(room.audited(AuditKind.CLASS_CHANGED))
                .extracting(AuditEntry::became)
                .containsExactly("Only people on the roster can join");
        members.setRosterOnly(id, false);
        assertThat(room.joining.join(classCode, "Bo", HERE)).isInstanceOf(JoinResult.Joined.class);
    }

    @Test
    void namesakesSignInWithTheirPlainNameAndGainNoGuesses() {
        List<NewLearner> anns = imported("Name,ID number\nAnn Lee,04714\nAnn Lee,04715\nAnn Leeds,1");
        List<ReturnKey> phrases =
                anns.stream().map(code -> accept(code).phrase()).toList();

        assertThat(signedIn("Ann Lee", phrases.get(1))).contains(anns.get(1).person());
        assertThat(signedIn("ann lee", phrases.get(0))).contains(anns.get(0).person());
        assertThat(signedIn("Ann Lee (04715)", phrases.get(1)))
                .contains(anns.get(1).person());

        // The first Ann's own sign-ins do not reset the count of wrong tries against the second.
        for (int i = 0; i < 5; i++) {
            assertThat(signedIn("Ann Lee", phrases.get(2))).isEmpty();
            assertThat(signedIn("Ann Lee", phrases.get(0))).isPresent();
        }
        assertThat(room.joining.comeBack(classCode, "Ann Lee", phrases.get(1).printed(), HERE))
                .isInstanceOf(SignInResult.TooSoon.class);
    }

    @Test
    void aRemovedLearnerIsSignedOutUntilTheRemovalIsUndone() {
        List<NewLearner> codes = imported("Zoë\nBo");
        var zoe = accept(codes.getFirst());
        PersonId learner = zoe.admission().person().id();
        room.accounts.remember(zoe.admission().person());
        room.judged(room.assign(room.plan()), zoe.admission().person(), 1, List.of());

        var removal = (RosterChange.Done) members.remove(id, learner);
        members.remove(id, codes.getLast().person().id());

        assertThat(members.countWork(id, learner)).isEqualTo(new LearnerWork(1, 0, 0, 0));
        assertThat(rememberedComputers()).isZero();
        assertThat(room.joining.comeBack(classCode, "Zoë", zoe.phrase().printed(), HERE))
                .isEqualTo(
                        new SignInResult.Unreadable("You have been removed from this class. Contact your instructor."));
        assertThat(room.joining.mayStillEnter(zoe.admission())).isFalse();
        assertThat(use(codes.getLast())).isInstanceOf(FirstSignInResult.Refused.class);
        assertThat(members.remove(id, learner)).isInstanceOf(RosterChange.Refused.class);

        assertThat(room.get(Undo.class).undo(removal.undoId())).isEmpty();
        assertThat(members.reenroll(id, codes.getLast().person().id())).isEmpty();

        assertThat(signedIn("Zoë", zoe.phrase())).isPresent();
        assertThat(use(codes.getLast())).isInstanceOf(FirstSignInResult.Accepted.class);
    }

    @Test
    void aLearnerWithdrawnByAnEarlierReleaseSignsInUntilRemoved() {
        var zoe = accept(imported("Zoë").getFirst());
        update("update enrolment set left_at = joined_at, withdrawn_at = joined_at");
        room.accounts.clock.pass(Duration.ofDays(1));
        assertThat(signedIn("Zoë", zoe.phrase())).isPresent();

        var removal =
                (RosterChange.Done) members.remove(id, zoe.admission().person().id());
        assertThat(signedIn("Zoë", zoe.phrase())).isEmpty();

        room.get(Undo.class).undo(removal.undoId());
        assertThat(statuses()).containsExactly(LearnerStatus.WITHDRAWN);
    }

    @Test
    void learnersOfADeletedClassCannotSignIn() {
        List<NewLearner> codes = imported("Zoë\nBo");
        var zoe = accept(codes.getFirst());

        update("update course_class set deleted_at = created_at");

        assertThat(signedIn("Zoë", zoe.phrase())).isEmpty();
        assertThat(use(codes.getLast())).isInstanceOf(FirstSignInResult.Refused.class);
        assertThat(room.joining.mayStillEnter(zoe.admission())).isFalse();
    }

    @Test
    void oneLearnerIsAddedByHand() {
        assertThat(room.rosters.add(id, "Lee, Ann", "007", "ann@example.org")).isInstanceOf(RosterResult.Applied.class);
        assertThat(room.rosters.add(id, "Lee, Ann", "8", "")).isInstanceOf(RosterResult.Applied.class);

        assertThat(List.of(
                        room.rosters.add(id, "Lee, Ann", "", ""),
                        room.rosters.add(id, "Bo", "007", ""),
                        room.rosters.add(id, "Bo", "", "not an address"),
                        room.rosters.add(id, " ", "", "")))
                .hasOnlyElementsOfType(RosterResult.BadChoice.class);
        assertThat(members.list(id)).extracting(row -> row.person().name()).containsExactly("Lee, Ann", "Lee, Ann (8)");
    }

    @Test
    void anExportIsImportedAgainWithoutChanges() {
        imported("Student,ID,SIS User ID,SIS Login ID,Section\n\"Lee, Ann\",31,007,al,10-12\n\"Lee, Ann\",32,4711,,");
        Stream.of("Lukasz, Zoe", "=SUM(A1)", "bo@example.org", "Total", "\"Cy\" O'Neil; Jr", "<b>Di</b>")
                .forEach(name -> room.joining.join(classCode, name, HERE));
        members.remove(id, imported("Gone").getFirst().person().id());

        var preview =
                room.rosters.preview(id, RosterFile.read(members.export(id)).text());

        assertThat(preview.problems()).isEmpty();
        assertThat(preview.gone()).isEmpty();
        assertThat(preview.rows()).hasSize(8).hasOnlyElementsOfType(RosterRow.Same.class);
        assertThat(preview.rows().getFirst().entry().identity())
                .isEqualTo(new Identity("007", "al", "", "10-12", "31"));
        assertThat(room.audited(AuditKind.ROSTER_EXPORTED)).hasSize(1);
    }

    private List<NewLearner> imported(String list) {
        return ((RosterResult.Applied) room.rosters.apply(room.rosters.preview(id, list), RosterChoices.NONE))
                .enrolled();
    }

    private FirstSignInResult use(NewLearner issued) {
        return room.joining.firstSignIn(issued.code().printed(), HERE);
    }

    private record Entered(Admission admission, ReturnKey phrase) {}

    private Entered accept(NewLearner issued) {
        return confirm((FirstSignInResult.Accepted) use(issued));
    }

    private Entered confirm(FirstSignInResult.Accepted offer) {
        return new Entered(room.joining.confirmPhrase(offer).orElseThrow(), offer.phrase());
    }

    private Optional<Person> signedIn(String name, ReturnKey phrase) {
        return room.joining.comeBack(classCode, name, phrase.printed(), HERE)
                        instanceof SignInResult.SignedIn(var admission)
                ? Optional.of(admission.person())
                : Optional.empty();
    }

    private List<LearnerStatus> statuses() {
        return members.list(id).stream().map(RosterMember::status).toList();
    }

    private int rememberedComputers() {
        return room.accounts
                .database
                .sql()
                .sql("select count(*) from remembered_computer")
                .query(Integer.class)
                .single();
    }

    private void update(String statement) {
        room.accounts.database.sql().sql(statement).update();
    }
}
