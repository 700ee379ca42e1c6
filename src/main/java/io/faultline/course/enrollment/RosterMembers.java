package io.faultline.course.enrollment;

import static io.faultline.course.classes.ClassPermission.EXPORT;
import static io.faultline.course.classes.ClassPermission.MANAGE;
import static io.faultline.course.classes.ClassPermission.VIEW;

import io.faultline.account.RosterAccounts;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.membership.LearnerRemoval;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.course.membership.LearnerWork;
import io.faultline.course.membership.RosterChange;
import io.faultline.course.membership.RosterMember;
import io.faultline.course.membership.RosterTable;
import io.faultline.course.roster.RosterResult.NewLearner;
import io.faultline.course.roster.RosterWorkbookWriter;
import io.faultline.course.store.EnrolmentTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/// Shows and exports a roster, and controls who on it can sign in. [Rosters] adds learners.
@Service
public class RosterMembers {

    private final Teaching teaching;
    private final ClassRoll roll;
    private final RosterTable table;
    private final EnrolmentTable enrollments;
    private final LearnerRemoval removal;
    private final RosterAccounts accounts;
    private final Audit audit;

    RosterMembers(
            Teaching teaching,
            ClassRoll roll,
            RosterTable table,
            EnrolmentTable enrollments,
            LearnerRemoval removal,
            RosterAccounts accounts,
            Audit audit) {
        this.teaching = teaching;
        this.roll = roll;
        this.table = table;
        this.enrollments = enrollments;
        this.removal = removal;
        this.accounts = accounts;
        this.audit = audit;
    }

    /// Returns the rows of the roster in the order of enrollment, including removed learners.
    @ForInstructors
    public List<RosterMember> list(ClassId id) {
        return rows(teaching.own(id, VIEW));
    }

    /// Sets whether joining with the class code is refused. Learners who have joined stay on the roster.
    @ForInstructors
    public void setRosterOnly(ClassId id, boolean rosterOnly) {
        CourseClass own = teaching.own(id, MANAGE);
        audit.change(own.course(), () -> {
            if (table.setRosterOnly(id, rosterOnly)) {
                String was = joinRule(!rosterOnly);
                audit.append(
                        own, new Audit.Note(AuditKind.CLASS_CHANGED, AuditSubject.NONE, was, joinRule(rosterOnly), ""));
            }
            return own;
        });
    }

    /// Issues a sign-in code that replaces the learner's code or recovery phrase, and signs the learner out.
    @ForInstructors
    public NewLearner issueCode(ClassId id, PersonId learner) {
        CourseClass own = teaching.own(id, MANAGE);
        return audit.change(
                own.course(), () -> issue(own, List.of(require(id, learner))).getFirst());
    }

    /// Issues new sign-in codes to all who have not signed in yet. Their earlier codes stop working.
    @ForInstructors
    public List<NewLearner> issueUnusedCodes(ClassId id) {
        CourseClass own = teaching.own(id, MANAGE);
        return audit.change(
                own.course(),
                () -> issue(
                        own,
                        rows(own).stream()
                                .filter(row -> row.status() == LearnerStatus.NOT_SIGNED_IN)
                                .map(RosterMember::member)
                                .toList()));
    }

    @ForInstructors
    public LearnerWork countWork(ClassId id, PersonId learner) {
        teaching.own(id, VIEW);
        return table.countWork(require(id, learner).person().id());
    }

    /// Removes a learner, who is signed out and cannot sign in. Their work is kept.
    @ForInstructors
    public RosterChange remove(ClassId id, PersonId learner) {
        CourseClass own = teaching.own(id, MANAGE);
        return audit.change(
                own.course(),
                () -> removal.remove(own, List.of(require(id, learner).person())));
    }

    /// Enrolls a removed or withdrawn learner again, whose code or recovery phrase then works as before.
    ///
    /// @return why not; empty on success
    @ForInstructors
    public Optional<String> reenroll(ClassId id, PersonId learner) {
        CourseClass own = teaching.own(id, MANAGE);
        return audit.change(own.course(), () -> {
            if (require(id, learner).isIn()) {
                return Optional.empty();
            }
            if (enrolled(id).size() >= CourseClass.MOST_MEMBERS) {
                return Optional.of(LearnerRemoval.CLASS_FULL);
            }
            enrollments.reenroll(id, learner);
            audit.append(own, note(AuditKind.LEARNER_RETURNED, learner));
            return Optional.empty();
        });
    }

    /// Returns the enrolled learners as an xlsx file. Importing it again changes nothing.
    @ForInstructors
    public byte[] export(ClassId id) {
        CourseClass own = teaching.own(id, EXPORT);
        List<Member> members = audit.change(own.course(), () -> {
            audit.append(own, new Audit.Note(AuditKind.ROSTER_EXPORTED, AuditSubject.NONE, "", "xlsx", ""));
            return enrolled(id);
        });
        return RosterWorkbookWriter.write(members);
    }

    private List<NewLearner> issue(CourseClass own, List<Member> members) {
        var codes = new ArrayList<NewLearner>();
        var notes = new ArrayList<Audit.Note>();
        for (Member member : members) {
            Person learner = member.person();
            codes.add(new NewLearner(learner, member.identity().email(), accounts.issueCode(learner.id())));
            notes.add(note(AuditKind.SIGN_IN_CODE_ISSUED, learner.id()));
        }
        audit.append(own, notes);
        return codes;
    }

    private List<RosterMember> rows(CourseClass own) {
        List<Member> members = roll.of(own.id());
        Map<PersonId, LearnerStatus> statuses = table.statuses(own.id());
        return members.stream()
                .flatMap(
                        member -> Stream.ofNullable(statuses.get(member.person().id()))
                                .map(status -> new RosterMember(member, status)))
                .toList();
    }

    private List<Member> enrolled(ClassId id) {
        return roll.of(id).stream().filter(Member::isIn).toList();
    }

    private Member require(ClassId id, PersonId learner) {
        return roll.find(id, learner).orElseThrow(() -> Teaching.noSuch("learner"));
    }

    private static String joinRule(boolean rosterOnly) {
        return rosterOnly ? "Only people on the roster can join" : "Anyone with the class code can join";
    }

    private static Audit.Note note(AuditKind kind, PersonId learner) {
        return new Audit.Note(kind, AuditSubject.of(learner), "", "", "");
    }
}
