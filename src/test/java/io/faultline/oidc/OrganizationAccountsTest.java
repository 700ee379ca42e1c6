package io.faultline.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Admission;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.Guesses;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.access.ExternalEnrollment.Result;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.CourseClass;
import io.faultline.oidc.AccountChoices.Choice;
import io.faultline.oidc.OrganizationAccounts.LinkStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OrganizationAccountsTest {

    private static final OidcSettings SETTINGS = TestProvider.settings("https://sso.example.org");
    private static final String ADDRESS = "10.0.0.1";

    private final CourseRoom room = new CourseRoom().started();
    private final OrganizationAccounts organization = room.wiring.with(SETTINGS).get(OrganizationAccounts.class);
    private final CourseClass first = room.theClass();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void aLearnerHasOneAccountPerClassAndIsKnownOnlyByIssuerAndSubject() {
        CourseClass second = ((ClassResult.Created) room.courses.createClass(first.course(), "Second")).created();
        Person local = room.learner("Ada").person();
        Person ada = admitted(join(learner("a"), first)).person();
        Person namesake = admitted(join(learner("b"), first)).person();
        assertThat(List.of(local, ada, namesake)).extracting(Person::name).containsExactly("Ada", "Ada (2)", "Ada (3)");
        var renamed = VerifiedUser.of(SETTINGS, Map.of("sub", "a", "name", "Ada King"));
        assertThat(admitted(join(renamed, first)).person()).isEqualTo(ada);
        assertThat(admitted(join(renamed, second)).person().id()).isNotEqualTo(ada.id());
        assertThat(choices(renamed)).containsExactly(choice("Ada King", second), choice("Ada (2)", first));
        assertThat(choices(VerifiedUser.of(TestProvider.settings("https://other.example.org"), Map.of("sub", "a"))))
                .isEmpty();
    }

    @Test
    void aChoiceThatWasNotOfferedIsRefused() {
        assertThat(organization.admit(learner("a"), choice("Ada", first))).isInstanceOf(Result.Refused.class);
        assertThat(organization.admit(learner("a"), new Choice("Ada", Optional.empty())))
                .isInstanceOf(Result.Refused.class);
    }

    @Test
    void wrongClassCodesShareTheLimitOfTheJoinPage() {
        for (int i = 0; i < Guesses.Target.address(ADDRESS).atOnce() - 1; i++) {
            room.joining.join("?", "Ada", ADDRESS);
        }
        assertThat(refusal(organization.join(learner("a"), "?", ADDRESS))).startsWith("No class has this code.");
        assertThat(refusal(join(learner("a"), first))).startsWith("Too many failed attempts.");
    }

    @Test
    void aRosterOnlyClassAdmitsOnlyLinkedLearners() {
        Person local = room.learner("Ada").person();
        update("roster_only = true");
        assertThat(refusal(join(learner("a"), first))).startsWith("This class is limited to its roster.");
        assertThat(organization.link(learner("a"))).isTrue();
        assertThat(admitted(join(learner("a"), first)).person()).isEqualTo(local);
    }

    @Test
    void removedLearnersAndClosedOrDeletedClassesAreRefused() {
        Person removed = admitted(join(learner("a"), first)).person();
        admitted(join(learner("b"), first));
        room.enrolments.leave(first.id(), removed.id(), room.accounts.clock.instant());
        assertThat(choices(learner("a"))).isEmpty();
        assertThat(organization.choices(learner("a")).notices())
                .singleElement()
                .asString()
                .contains("removed");
        assertThat(refusal(join(learner("a"), first))).contains("removed");
        update("closed_at = current_timestamp");
        assertThat(refusal(join(learner("c"), first))).contains("closed");
        Choice offered = choices(learner("b")).getFirst();
        update("deleted_at = current_timestamp");
        assertThat(organization.admit(learner("b"), offered)).isInstanceOf(Result.Refused.class);
        assertThat(refusal(join(learner("b"), first))).startsWith("No class has this code.");
    }

    @Test
    void anInstructorByClaimCreatesClassesAndNeedsTheClaimAtEverySignIn() {
        Choice offered = choices(instructor("i")).getFirst();
        Admission admission = admitted(organization.admit(instructor("i"), offered));
        room.accounts.actAs(admission);
        assertThat(room.courses.createClass(room.courses.courses().getFirst().id(), "Own"))
                .isInstanceOf(ClassResult.Created.class);
        assertThat(organization.admit(learner("i"), offered)).isInstanceOf(Result.Refused.class);
        assertThat(organization.choices(learner("i")).notices())
                .singleElement()
                .asString()
                .contains("no longer");
        assertThat(admitted(organization.admit(instructor("i"), offered)).person())
                .isEqualTo(admission.person());
        assertThat(room.courses.courses()).hasSize(1);
        assertThat(organization.linkStatus()).isEqualTo(LinkStatus.ONLY_SIGN_IN);
        assertThat(organization.unlink()).isFalse();
    }

    @Test
    void aLinkedAssistantNeedsNoClaimAndGetsNoCourse() {
        Person assistant = room.accounts.instructor("Assistant");
        assertThat(organization.link(learner("t"))).isTrue();
        assertThat(admitted(organization.admit(
                                learner("t"), choices(learner("t")).getFirst()))
                        .person())
                .isEqualTo(assistant);
        assertThat(room.courses.courses()).isEmpty();
        assertThat(organization.unlink()).isTrue();
        assertThat(choices(learner("t"))).isEmpty();
    }

    @Test
    void aLinkNeverReplacesAnother() {
        admitted(join(learner("a"), first));
        room.learner("Bo");
        assertThat(organization.link(learner("a"))).isFalse();
        assertThat(organization.link(learner("b"))).isTrue();
        assertThat(organization.link(learner("c"))).isFalse();
        room.accounts.actAs(room.accounts.guests.create());
        assertThat(organization.link(learner("d"))).isFalse();
    }

    @Test
    void nobodyBecomesTheAdministratorByName() {
        var beforeFirstStart = new AccountRoom().wiring().get(ExternalAccounts.class);
        var identity = new ExternalIdentity(SETTINGS.issuer(), "i");
        assertThat(beforeFirstStart
                        .create(identity, NameScope.STAFF, "instructor")
                        .person()
                        .name())
                .isEqualTo("instructor (2)");
    }

    private static VerifiedUser learner(String subject) {
        return VerifiedUser.of(SETTINGS, Map.of("sub", subject, "name", "Ada", "email", "ada@example.org"));
    }

    private static VerifiedUser instructor(String subject) {
        return VerifiedUser.of(SETTINGS, Map.of("sub", subject, "name", "Ines", "roles", List.of("Instructor")));
    }

    private static Choice choice(String name, CourseClass courseClass) {
        return new Choice(name, Optional.of(courseClass));
    }

    private List<Choice> choices(VerifiedUser user) {
        return organization.choices(user).available();
    }

    private Result join(VerifiedUser user, CourseClass into) {
        return organization.join(user, into.code().printed(), ADDRESS);
    }

    private void update(String assignment) {
        room.accounts
                .database
                .sql()
                .sql("update course_class set " + assignment)
                .update();
    }

    private static Admission admitted(Result result) {
        assertThat(result).isInstanceOf(Result.Admitted.class);
        return ((Result.Admitted) result).admission();
    }

    private static String refusal(Result result) {
        assertThat(result).isInstanceOf(Result.Refused.class);
        return ((Result.Refused) result).reason();
    }
}
