package io.faultline.course.enrollment;

import static io.faultline.course.classes.ClassPermission.MANAGE;

import io.faultline.account.Accounts;
import io.faultline.account.RosterAccounts;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.NameCheck;
import io.faultline.account.person.PersonName;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.membership.LearnerRemoval;
import io.faultline.course.roster.RosterChoices;
import io.faultline.course.roster.RosterEntry;
import io.faultline.course.roster.RosterMatch;
import io.faultline.course.roster.RosterPreview;
import io.faultline.course.roster.RosterResult;
import io.faultline.course.roster.RosterRow;
import io.faultline.course.roster.RosterText;
import io.faultline.course.store.EnrolmentTable;
import io.faultline.source.Problem;
import io.faultline.source.Problems;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Brings a list of learners into a class: first what it would do, then, with the instructor's choices, doing it.
@Service
public class Rosters {

    private final Teaching teaching;
    private final ClassRoll roll;
    private final EnrolmentTable enrolments;
    private final Accounts accounts;
    private final RosterAccounts codes;
    private final LearnerRemoval removal;
    private final Audit audit;
    private final TransactionOperations transactions;
    private final InstantSource clock;

    Rosters(
            Teaching teaching,
            ClassRoll roll,
            EnrolmentTable enrolments,
            Accounts accounts,
            RosterAccounts codes,
            LearnerRemoval removal,
            Audit audit,
            TransactionOperations transactions,
            InstantSource clock) {
        this.teaching = teaching;
        this.roll = roll;
        this.enrolments = enrolments;
        this.accounts = accounts;
        this.codes = codes;
        this.removal = removal;
        this.audit = audit;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// Changes nothing.
    ///
    /// @param text plain names, one a line, or a table with a heading, as Moodle and Canvas write it
    @ForInstructors
    public RosterPreview preview(ClassId id, String text) {
        teaching.own(id, MANAGE);
        return previewed(id, text);
    }

    /// Does what the preview says, if it would still say so: a preview is applied once.
    @ForInstructors
    public RosterResult apply(RosterPreview preview, RosterChoices choices) {
        var into = teaching.own(preview.of(), MANAGE);
        return switch (RosterPlanner.plan(preview, choices)) {
            case RosterPlan.Bad(var line, var why) -> new RosterResult.BadChoice(line, why);
            case RosterPlan.Good plan ->
                allOrNothing(
                        into,
                        () -> stillSo(preview)
                                ? carryOut(into, plan)
                                : new RosterResult.Stale(previewed(preview.of(), preview.text())));
        };
    }

    /// Adds one learner. A namesake gets the ID number, or else the start of the address, as a suffix.
    ///
    /// @param studentId may be empty, as may `email`
    @ForInstructors
    public RosterResult add(ClassId id, String name, String studentId, String email) {
        var into = teaching.own(id, MANAGE);
        if (NameCheck.of(name) instanceof NameCheck.Bad(var reason)) {
            return new RosterResult.BadChoice(0, reason);
        }
        var reading = RosterText.readOne(name, studentId, email);
        if (reading.entries().isEmpty()) {
            return new RosterResult.BadChoice(0, reading.problems().getFirst().message());
        }
        return allOrNothing(into, () -> add(into, reading.entries().getFirst()));
    }

    private RosterResult add(CourseClass into, RosterEntry entry) {
        List<Member> members = roll.of(into.id());
        for (Member member : members) {
            if (member.identity().names(entry.identity())) {
                return new RosterResult.BadChoice(
                        0, member.person().name() + " is already on the roster with this ID number or email address.");
            }
        }
        String key = PersonName.keyOf(entry.name());
        boolean namesake = members.stream()
                .anyMatch(member -> PersonName.keyOf(member.person().name()).equals(key));
        if (namesake && entry.numbered().equals(entry)) {
            return new RosterResult.BadChoice(
                    0, "This name is already on the roster. For another person, enter an ID number or email address.");
        }
        return carryOut(into, new RosterPlan.Good(List.of(namesake ? entry.numbered() : entry), List.of(), List.of()));
    }

    private RosterResult allOrNothing(CourseClass into, Supplier<RosterResult> change) {
        return Objects.requireNonNull(transactions.execute(transaction -> {
            audit.lock(into.course());
            RosterResult result = change.get();
            if (!(result instanceof RosterResult.Applied)) {
                transaction.setRollbackOnly();
            }
            return result;
        }));
    }

    private RosterResult carryOut(CourseClass into, RosterPlan.Good plan) {
        if (!plan.enrolling().isEmpty() && !into.isOpen()) {
            return new RosterResult.ClassClosed(into.name());
        }
        if (!plan.leaving().isEmpty()) {
            removal.remove(into, plan.leaving());
        }
        return new RosterWork(into, enrolments, accounts, codes, audit, clock.instant()).apply(plan);
    }

    private boolean stillSo(RosterPreview preview) {
        return previewed(preview.of(), preview.text()).equals(preview);
    }

    private RosterPreview previewed(ClassId id, String text) {
        var members = roll.of(id);
        var reading = RosterText.read(text);
        var outcome = RosterMatch.of(members, reading.entries());
        var problems = new Problems();
        reading.problems().forEach(problems::add);
        long inside = members.stream().filter(Member::isIn).count();
        long fresh =
                outcome.rows().stream().filter(RosterRow.New.class::isInstance).count();
        if (inside + fresh > CourseClass.MOST_MEMBERS) {
            problems.add(Problem.at(
                            "list",
                            0,
                            "",
                            "After this import, the class would have " + (inside + fresh) + " learners. The limit is "
                                    + CourseClass.MOST_MEMBERS + ".")
                    .maybe("Remove learners who are no longer in the list."));
        }
        return new RosterPreview(id, text, outcome.rows(), outcome.gone(), problems.inOrder(), reading.assumption());
    }
}
