package io.faultline.course;

import static io.faultline.course.classes.ClassPermission.MANAGE;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.membership.LearnerMerge;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.course.membership.LearnerWork;
import io.faultline.course.membership.MergePreview;
import io.faultline.course.membership.MergeRequest;
import io.faultline.course.membership.RosterChange;
import io.faultline.course.membership.RosterMember;
import io.faultline.course.membership.RosterTable;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.AwardTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Merges two rows of a roster that are one person: first a preview, then exactly what it showed.
@Service
public class RosterMerges {

    private record Run(MergePreview preview, long undoId) {}

    private final Teaching teaching;
    private final ClassRoll roll;
    private final RosterTable table;
    private final LearnerMerge merge;
    private final AssignmentTables assignments;
    private final Grades grades;
    private final AwardTable awards;
    private final Audit audit;
    private final TransactionOperations transactions;

    RosterMerges(
            Teaching teaching,
            ClassRoll roll,
            RosterTable table,
            LearnerMerge merge,
            AssignmentTables assignments,
            Grades grades,
            AwardTable awards,
            Audit audit,
            TransactionOperations transactions) {
        this.teaching = teaching;
        this.roll = roll;
        this.table = table;
        this.merge = merge;
        this.assignments = assignments;
        this.grades = grades;
        this.awards = awards;
        this.audit = audit;
        this.transactions = transactions;
    }

    /// Returns what a merge would do, by running it and rolling it back.
    ///
    /// @return empty unless the request names two different rows of the roster, of which the kept one is enrolled
    @ForInstructors
    public Optional<MergePreview> preview(MergeRequest request) {
        CourseClass own = teaching.own(request.classId(), MANAGE);
        return Objects.requireNonNull(transactions.execute(transaction -> {
            transaction.setRollbackOnly();
            return run(own, request).map(Run::preview);
        }));
    }

    /// Merges two learners, unless the result would differ from the preview.
    @ForInstructors
    public RosterChange merge(MergePreview preview) {
        CourseClass own = teaching.own(preview.request().classId(), MANAGE);
        return Objects.requireNonNull(transactions.<RosterChange>execute(transaction -> {
            Optional<Run> run =
                    run(own, preview.request()).filter(done -> done.preview().equals(preview));
            if (run.isPresent()) {
                return new RosterChange.Done(run.get().undoId());
            }
            transaction.setRollbackOnly();
            return new RosterChange.Refused("The learners or their work changed while you were reviewing the merge.");
        }));
    }

    private Optional<Run> run(CourseClass own, MergeRequest request) {
        audit.lock(own.course());
        Optional<Member> kept = roll.find(own.id(), request.kept()).filter(Member::isIn);
        Optional<Member> merged = roll.find(own.id(), request.merged());
        return kept.isEmpty() || merged.isEmpty() || kept.equals(merged)
                ? Optional.empty()
                : Optional.of(run(own, request, kept.get(), merged.get()));
    }

    private Run run(CourseClass own, MergeRequest request, Member kept, Member merged) {
        List<Assignment> all = assignments.withLabs(own.id());
        List<MergePreview.Result> keptBefore = results(all, kept);
        List<MergePreview.Result> mergedBefore = results(all, merged);
        LearnerWork work = table.countWork(request.merged());
        Map<PersonId, LearnerStatus> statuses = table.statuses(own.id());

        LearnerMerge.Outcome outcome = merge.merge(own, kept, merged, request.countExtraAttempts());

        List<MergePreview.Result> after = results(all, kept);
        List<MergePreview.AssignmentEffect> effects = IntStream.range(0, all.size())
                .mapToObj(i -> new MergePreview.AssignmentEffect(
                        all.get(i).title(),
                        all.get(i).lab().possible(),
                        keptBefore.get(i),
                        mergedBefore.get(i),
                        after.get(i),
                        outcome.extraAttempts().getOrDefault(all.get(i).id(), 0)))
                .filter(effect -> !effect.merged().isEmpty() || !effect.after().equals(effect.kept()))
                .toList();
        var preview = new MergePreview(
                request,
                new RosterMember(kept, Objects.requireNonNull(statuses.get(request.kept()))),
                new RosterMember(merged, Objects.requireNonNull(statuses.get(request.merged()))),
                work,
                outcome.records(),
                outcome.identity(),
                effects);
        return new Run(preview, outcome.undoId());
    }

    private List<MergePreview.Result> results(List<Assignment> all, Member learner) {
        return all.stream().map(assignment -> result(assignment, learner)).toList();
    }

    private MergePreview.Result result(Assignment assignment, Member learner) {
        var attempts = grades.of(assignment, learner.person().id());
        return GradeRows.of(assignment, List.of(learner), attempts, awards.of(assignment.id())).stream()
                .map(row -> new MergePreview.Result(row.attempts(), row.points()))
                .findFirst()
                .orElseGet(() -> new MergePreview.Result(0, Optional.empty()));
    }
}
