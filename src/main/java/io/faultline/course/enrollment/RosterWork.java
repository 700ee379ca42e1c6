package io.faultline.course.enrollment;

import io.faultline.account.Accounts;
import io.faultline.account.RosterAccounts;
import io.faultline.account.credentials.SignInCode;
import io.faultline.account.person.NameCheck;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.PersonName;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.audit.AuditTerms;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Identity;
import io.faultline.course.roster.RosterResult;
import io.faultline.course.roster.RosterResult.NewLearner;
import io.faultline.course.store.EnrolmentTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Carries out a plan, in a transaction of its caller. Whatever it returns but success is rolled back.
final class RosterWork {

    private final CourseClass into;
    private final EnrolmentTable enrolments;
    private final Accounts accounts;
    private final RosterAccounts codes;
    private final Audit audit;
    private final Instant now;
    private final List<Note> notes = new ArrayList<>();
    private final Map<PersonId, EnrolmentTable.Place> places = new LinkedHashMap<>();

    RosterWork(
            CourseClass into,
            EnrolmentTable enrolments,
            Accounts accounts,
            RosterAccounts codes,
            Audit audit,
            Instant now) {
        this.into = into;
        this.enrolments = enrolments;
        this.accounts = accounts;
        this.codes = codes;
        this.audit = audit;
        this.now = now;
        enrolments.places(into.id()).forEach(place -> places.put(place.person(), place));
    }

    /// The caller has removed those who leave.
    RosterResult apply(RosterPlan.Good plan) {
        for (var change : plan.changes()) {
            change(change);
            var taken = call(change);
            if (taken.isPresent()) {
                return new RosterResult.BadChoice(change.entry().line(), taken.get());
            }
        }
        var enrolled = new ArrayList<NewLearner>();
        for (var entry : plan.enrolling()) {
            switch (NameCheck.of(entry.name())) {
                case NameCheck.Good(var name) -> {
                    Optional<Person> learner = codes.create(into.scope(), name);
                    if (learner.isEmpty()) {
                        return new RosterResult.BadChoice(entry.line(), "This name is already used in the class.");
                    }
                    enrol(learner.get(), entry.identity());
                    SignInCode code = codes.issueCode(learner.get().id());
                    enrolled.add(new NewLearner(learner.get(), entry.identity().email(), code));
                }
                case NameCheck.Bad(var reason) -> {
                    return new RosterResult.BadChoice(entry.line(), reason);
                }
            }
        }
        if (places.values().stream().filter(place -> place.leftAt().isEmpty()).count() > CourseClass.MOST_MEMBERS) {
            return new RosterResult.ClassFull(CourseClass.MOST_MEMBERS);
        }
        audit.append(into, notes);
        return new RosterResult.Applied(
                List.copyOf(enrolled), plan.changes().size(), plan.leaving().size());
    }

    private void enrol(Person person, Identity identity) {
        enrolments.add(into.id(), person.id(), identity, now);
        places.put(person.id(), new EnrolmentTable.Place(person.id(), now, identity, Optional.empty()));
        String became = (person.name() + " " + identity.words()).strip();
        note(AuditKind.LEARNER_ENROLLED, person.id(), "", became, AuditTerms.of(person.name(), identity));
    }

    private void change(RosterPlan.Change change) {
        var ids = change.entry().identity();
        if (change.claimed()) {
            List.copyOf(places.values()).stream()
                    .filter(place -> !place.person().equals(change.person().id()))
                    .filter(place -> place.identity().names(ids))
                    .forEach(place -> know(place, place.identity().without(ids), place.leftAt()));
        }
        var place = place(change.person());
        if (place.leftAt().isPresent()) {
            enrolments.reenroll(into.id(), place.person());
            notes.add(new Note(AuditKind.LEARNER_RETURNED, AuditSubject.of(place.person()), "", "", ""));
        }
        know(place, place.identity().updatedBy(ids), Optional.empty());
    }

    /// By the name that the list has.
    private Optional<String> call(RosterPlan.Change change) {
        var was = change.person().name();
        var now = change.entry().name();
        if (PersonName.keyOf(was).equals(PersonName.keyOf(now))) {
            return Optional.empty();
        }
        var taken = accounts.rename(change.person().id(), now);
        if (taken.isEmpty()) {
            note(AuditKind.LEARNER_CHANGED, change.person().id(), was, now, AuditTerms.ofNames(was, now));
        }
        return taken;
    }

    private void know(EnrolmentTable.Place place, Identity identity, Optional<Instant> leftAt) {
        enrolments.updateIdentity(into.id(), place.person(), identity);
        places.put(place.person(), new EnrolmentTable.Place(place.person(), place.since(), identity, leftAt));
        if (!identity.words().equals(place.identity().words())) {
            var terms = AuditTerms.ofIds(place.identity(), identity);
            note(AuditKind.LEARNER_CHANGED, place.person(), place.identity().words(), identity.words(), terms);
        }
    }

    private EnrolmentTable.Place place(Person person) {
        return Objects.requireNonNull(places.get(person.id()));
    }

    private void note(AuditKind kind, PersonId learner, String was, String became, AuditTerms terms) {
        notes.add(Note.ofIdentity(kind, learner, was, became, terms));
    }
}
