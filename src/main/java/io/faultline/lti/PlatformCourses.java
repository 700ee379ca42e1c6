package io.faultline.lti;

import static io.faultline.course.classes.ClassPermission.ADMINISTER;
import static io.faultline.course.classes.ClassPermission.MANAGE;
import static io.faultline.course.classes.ClassPermission.VIEW;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.ReleasedGrades;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.lti.grades.ScoreState;
import io.faultline.lti.grades.ScoreValue;
import io.faultline.lti.grades.WeightSwitch;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// What the staff of a class does with its course in a learning platform. A refusal is an [LtiException].
@Service
public class PlatformCourses {

    private final Teaching teaching;
    private final PlatformRepository platforms;
    private final CourseLinkRepository links;
    private final ExternalClasses classes;
    private final ClassRoll roll;
    private final RosterSync rosters;
    private final CourseUnlinking unlinking;
    private final ScoreReconciler reconciler;
    private final ReleasedGrades grades;
    private final ScoreQueue queue;
    private final ScoreJob job;
    private final Audit audit;
    private final TransactionOperations transactions;

    PlatformCourses(
            Teaching teaching,
            PlatformRepository platforms,
            CourseLinkRepository links,
            ExternalClasses classes,
            ClassRoll roll,
            RosterSync rosters,
            CourseUnlinking unlinking,
            ScoreReconciler reconciler,
            ReleasedGrades grades,
            ScoreQueue queue,
            ScoreJob job,
            Audit audit,
            TransactionOperations transactions) {
        this.teaching = teaching;
        this.platforms = platforms;
        this.links = links;
        this.classes = classes;
        this.roll = roll;
        this.rosters = rosters;
        this.unlinking = unlinking;
        this.reconciler = reconciler;
        this.grades = grades;
        this.queue = queue;
        this.job = job;
        this.audit = audit;
        this.transactions = transactions;
    }

    /// Returns the link of a class and the state of its grades; empty if it is not linked.
    @ForInstructors
    public Optional<PlatformStatus> status(ClassId id) {
        teaching.own(id, VIEW);
        return links.findByClass(id).map(this::statusOf);
    }

    /// Reads the platform's roster and returns what it would change.
    @ForInstructors
    public RosterChanges previewRoster(ClassId id) {
        teaching.own(id, MANAGE);
        CourseLink link = requireLink(id);
        return rosters.compare(platforms.requireEnabled(link.course().platformId()), link);
    }

    /// Enrolls the new learners of a preview, and withdraws and re-enrolls those that it lists if asked to.
    ///
    /// @return the ID of the action that undoes the withdrawals; empty if there were none
    @ForInstructors
    public Optional<Long> applyRoster(ClassId id, RosterChanges changes, boolean withdraw, boolean reenroll) {
        CourseClass courseClass = teaching.own(id, MANAGE);
        if (!changes.link().classId().equals(id)) {
            throw new LtiException("This roster belongs to another class.");
        }
        Platform platform = platforms.requireEnabled(changes.link().course().platformId());
        return rosters.apply(platform, courseClass, changes, withdraw, reenroll);
    }

    /// Starts to send the pending, failed and kept grades in the background, and returns their number.
    @ForInstructors
    public int retryNow(ClassId id) {
        teaching.own(id, MANAGE);
        CourseLink link = requireLink(id);
        reconciler.reconcile(platforms.requireEnabled(link.course().platformId()), link);
        int scores = Objects.requireNonNull(transactions.execute(_ -> links.lock(link.id()) ? queue.retry(link) : 0));
        links.setColumnRevision(link.id(), "");
        platforms.setRetryAfter(link.course().platformId(), Instant.EPOCH);
        job.start();
        return scores;
    }

    /// Gives a course that was linked before 0.8.0 the weights of the class, one column for a final exam, and zeros for
    /// missing work. The columns are changed in the background.
    @ForInstructors
    public void switchToWeights(ClassId id) {
        CourseClass courseClass = teaching.own(id, MANAGE);
        audit.change(courseClass.course(), () -> {
            if (links.switchToWeights(requireLink(id).id())) {
                String before = "platform columns with the points of each lab";
                String after = "platform columns with the weights of the class";
                audit.append(
                        courseClass, new Audit.Note(AuditKind.CLASS_CHANGED, AuditSubject.NONE, before, after, ""));
            }
            return id;
        });
        job.start();
    }

    /// Removes the link, and returns the ID of the action that restores it. Learners and their work are kept.
    @ForInstructors
    public long unlink(ClassId id) {
        CourseClass courseClass = teaching.own(id, ADMINISTER);
        return unlinking.unlink(courseClass, requireLink(id));
    }

    private CourseLink requireLink(ClassId id) {
        return links.findByClass(id)
                .orElseThrow(() -> new LtiException("This class is not linked to a learning platform."));
    }

    private PlatformStatus statusOf(CourseLink link) {
        Platform platform = platforms.find(link.course().platformId()).orElseThrow();
        reconciler.reconcile(platform, link);
        List<Member> members = roll.of(link.classId());
        Set<PersonId> fromPlatform = Set.copyOf(
                classes.learnersBySubject(link.classId(), platform.settings().issuer())
                        .values());
        Map<Boolean, List<String>> enrolled = members.stream()
                .filter(Member::isIn)
                .collect(Collectors.partitioningBy(
                        member -> fromPlatform.contains(member.person().id()),
                        Collectors.mapping(member -> member.person().name(), Collectors.toList())));
        return new PlatformStatus(
                platform.name(),
                platform.enabled(),
                link.course().title(),
                link.rosterSyncedAt(),
                enrolled.getOrDefault(true, List.of()).size(),
                enrolled.getOrDefault(false, List.of()),
                new PlatformStatus.Total(
                        link.weighted() ? Optional.empty() : Optional.of(previewSwitch(link, members, fromPlatform)),
                        link.course().allowsReadingResults(),
                        link.course().allowsChangingColumns(),
                        links.findColumnProblem(link.id())),
                scores(link, members));
    }

    private WeightSwitch previewSwitch(CourseLink link, List<Member> members, Set<PersonId> fromPlatform) {
        return WeightSwitch.of(
                link.sendsZeros(),
                link.course().allowsReadingResults(),
                classes.assignmentsWithPartsOf(link.classId()),
                grades.findByClass(link.classId()),
                members.stream()
                        .map(Member::person)
                        .filter(person -> fromPlatform.contains(person.id()))
                        .collect(Collectors.toMap(Person::id, Person::name)));
    }

    private List<PlatformStatus.Score> scores(CourseLink link, List<Member> members) {
        Map<PersonId, String> names = members.stream()
                .collect(Collectors.toMap(
                        member -> member.person().id(),
                        member -> member.person().name()));
        Map<AssignmentId, String> titles = classes.assignmentsWithPartsOf(link.classId()).stream()
                .collect(Collectors.toMap(Assignment::id, Assignment::title));
        return queue.findAll(link).stream()
                .filter(score -> score.state() != ScoreState.WITHHELD && names.containsKey(score.learner()))
                .map(score -> new PlatformStatus.Score(
                        names.getOrDefault(score.learner(), ""),
                        titles.getOrDefault(score.assignment(), "Removed assignment"),
                        score.value().points(),
                        score.value().possible(),
                        score.value().kind() == ScoreValue.Kind.PENDING,
                        score.state(),
                        score.reason(),
                        score.state() == ScoreState.SENT ? score.lastAttemptAt().orElseThrow() : score.nextAttemptAt()))
                .sorted(Comparator.comparing(PlatformStatus.Score::state)
                        .thenComparing(PlatformStatus.Score::assignment, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(PlatformStatus.Score::learner, String.CASE_INSENSITIVE_ORDER))
                .toList();
    }
}
