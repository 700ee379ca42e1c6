package io.faultline.course.store;

import static io.faultline.course.store.AssignmentRows.COLUMNS;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentKind;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.EditedRubrics;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.PinnedLab;
import io.faultline.course.classes.ClassId;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;

/// The tables `assignment` and `assignment_allowance`.
///
/// Dates, terms, release, removal and exceptions belong to a final exam as a whole. Each statement that changes them
/// reaches the exam and all its parts, whichever of their IDs it is given.
public final class AssignmentTables {

    /// SQL for the ID of the final exam that the assignment `:id` is a part of, or else for `:id` itself.
    public static final String WHOLE_ID = "(select coalesce(w.exam_id, w.id) from assignment w where w.id = :id)";

    private static final String WHOLE_AND_PARTS = " where coalesce(exam_id, id) = " + WHOLE_ID;

    /// A migrated exam is newer than its parts, and keeps their place.
    private static final String IN_ORDER =
            " order by coalesce((select min(p.id) from assignment p where p.exam_id = a.id), a.id), a.id";

    private static final String ALLOWANCES =
            "select learner_id, extra_minutes, attempts, reason from assignment_allowance where assignment_id = "
                    + WHOLE_ID;

    private static final int MAX_TITLE_LENGTH = 200;

    private static final int MAX_RUBRICS_LENGTH = 1_000_000;

    private final JdbcClient sql;

    public AssignmentTables(JdbcClient sql) {
        this.sql = sql;
    }

    public AssignmentId add(ClassId into, AssignmentPlan plan, String title, PinnedLab lab, Instant now) {
        var keys = new GeneratedKeyHolder();
        sql.sql("""
                        insert into assignment (class_id, title, lab_id, lab_revision, lab_hash, possible, mode,
                        opens_at, due_at, closes_at, attempts, factors, late_percent, seed_kind, weight, canvas_id,
                        created_at, assignment_kind, released_at)
                        values (:class, :title, :lab, :revision, :hash, :possible, :mode, :opens, :due, :closes,
                        :attempts, :factors, :late, :seeds, :weight, '', :now, :kind, :released)""")
                .param("class", into.value())
                .param("title", StoredText.of(title))
                .param("lab", lab.id())
                .param("revision", lab.revision())
                .param("hash", lab.hash())
                .param("possible", lab.possible())
                .param("mode", plan.mode().name())
                .param("opens", utc(plan.dates().opensAt()))
                .param("due", utc(plan.dates().dueAt()))
                .param("closes", utc(plan.dates().closesAt()))
                .param("attempts", plan.attempts().most())
                .param("factors", factors(plan.attempts()))
                .param("late", percent(plan.late()))
                .param("seeds", plan.seeds().name())
                .param("weight", plan.weight())
                .param("kind", plan.kind().name())
                .param("released", plan.kind() == AssignmentKind.PRACTICE ? utc(now) : null)
                .param("now", utc(now))
                .update(keys, "id");
        return new AssignmentId(Objects.requireNonNull(keys.getKey()).longValue());
    }

    /// Adds a part to a final exam.
    ///
    /// @param name what follows the title of the exam in that of the part
    public AssignmentId addPart(Assignment exam, String name, PinnedLab lab, BigDecimal share, Instant now) {
        var plan = new AssignmentPlan(
                lab.id(),
                partTitle(exam.title(), name),
                exam.mode(),
                exam.dates(),
                exam.attempts(),
                exam.late(),
                exam.seeds(),
                share,
                AssignmentKind.EXAM_PART);
        AssignmentId part = add(exam.classId(), plan, plan.title(), lab, now);
        attach(part, exam.id());
        return part;
    }

    private void attach(AssignmentId part, AssignmentId exam) {
        sql.sql("update assignment set exam_id = ? where id = ?")
                .params(exam.value(), part.value())
                .update();
    }

    private static String partTitle(String exam, String name) {
        String title = exam + ": " + name;
        return title.substring(0, Math.min(title.length(), MAX_TITLE_LENGTH));
    }

    /// Copies an assignment with its pinned lab, rubrics, terms, weight and parts. The copy has no Canvas ID,
    /// exceptions or attempts, and is released only if it is practice.
    ///
    /// @return the ID of each copy by that of its source, for every `ClassCopier` in the same transaction
    public Map<AssignmentId, AssignmentId> copy(
            Assignment source, ClassId into, String title, Dates dates, Instant now) {
        AssignmentId whole = copyRow(source.id(), into, title, now);
        var copies = new LinkedHashMap<>(Map.of(source.id(), whole));
        if (source.isFinalExam()) {
            for (Assignment part : partsOf(source)) {
                AssignmentId copy = copyRow(part.id(), into, partTitle(title, part.partName()), now);
                attach(copy, whole);
                copies.put(part.id(), copy);
            }
        }
        change(whole, dates);
        return copies;
    }

    private AssignmentId copyRow(AssignmentId source, ClassId into, String title, Instant now) {
        var keys = new GeneratedKeyHolder();
        sql.sql("""
                        insert into assignment (class_id, title, lab_id, lab_revision, lab_hash, possible, mode,
                        opens_at, attempts, factors, late_percent, seed_kind, weight, rubrics, canvas_id, created_at,
                        assignment_kind, released_at)
                        select :class, :title, lab_id, lab_revision, lab_hash, possible, mode,
                        opens_at, attempts, factors, late_percent, seed_kind, weight, rubrics, '', :now,
                        assignment_kind, case when assignment_kind = 'PRACTICE' then created_at end
                        from assignment where id = :source""")
                .param("source", source.value())
                .param("class", into.value())
                .param("title", StoredText.of(title))
                .param("now", utc(now))
                .update(keys, "id");
        return new AssignmentId(Objects.requireNonNull(keys.getKey()).longValue());
    }

    public void changeWeight(AssignmentId id, BigDecimal weight) {
        sql.sql("update assignment set weight = :weight where id = " + WHOLE_ID)
                .param("id", id.value())
                .param("weight", weight)
                .update();
    }

    public Optional<Assignment> find(AssignmentId id) {
        return sql.sql(COLUMNS + "where a.id = :id and a.removed_at is null")
                .param("id", id.value())
                .query(AssignmentRows::assignment)
                .optional();
    }

    /// Also finds an assignment whose removal can still be undone, because its deadlines remain in force.
    public Optional<Assignment> findEvenIfRemoved(AssignmentId id) {
        return sql.sql(COLUMNS + "where a.id = :id and a.taken_back_at is null")
                .param("id", id.value())
                .query(AssignmentRows::assignment)
                .optional();
    }

    /// Returns the assignments of a class in the order of their creation, with a final exam as one.
    public List<Assignment> of(ClassId id) {
        return findInClass(id, "a.exam_id is null");
    }

    /// Returns the assignments of a class that can be attempted, with the parts of a final exam in its place.
    public List<Assignment> withLabs(ClassId id) {
        return findInClass(id, "a.assignment_kind <> 'FINAL_EXAM'");
    }

    /// Returns the assignments of a class, with both a final exam and its parts.
    public List<Assignment> withParts(ClassId id) {
        return findInClass(id, "true");
    }

    private List<Assignment> findInClass(ClassId id, String condition) {
        return sql.sql(COLUMNS + "where a.class_id = :class and a.removed_at is null and " + condition + IN_ORDER)
                .param("class", id.value())
                .query(AssignmentRows::assignment)
                .list();
    }

    /// Returns all parts for a final exam or one of its parts, and any other assignment alone.
    public List<Assignment> partsOf(Assignment assignment) {
        return assignment.isFinalExam() || assignment.isPartOfFinalExam()
                ? sql.sql(COLUMNS + "where a.exam_id = ? order by a.id")
                        .param(assignment.wholeId().value())
                        .query(AssignmentRows::assignment)
                        .list()
                : List.of(assignment);
    }

    /// Returns the final exam for one of its parts, and any other assignment itself.
    public Assignment wholeOf(Assignment assignment) {
        return assignment.exam().flatMap(this::findEvenIfRemoved).orElse(assignment);
    }

    /// Those of the classes that a learner is in and has not left, without deleted classes. A final exam is
    /// listed with its parts.
    public List<Assignment> of(PersonId learner) {
        return sql.sql(COLUMNS + """
                        join enrolment e on e.class_id = a.class_id
                        join course_class c on c.id = a.class_id and c.deleted_at is null
                        where e.person_id = :learner and e.left_at is null and a.removed_at is null""" + IN_ORDER)
                .param("learner", learner.value())
                .query(AssignmentRows::assignment)
                .list();
    }

    public void change(AssignmentId id, Dates dates) {
        sql.sql("update assignment set opens_at = :opens, due_at = :due, closes_at = :closes" + WHOLE_AND_PARTS)
                .param("id", id.value())
                .param("opens", utc(dates.opensAt()))
                .param("due", utc(dates.dueAt()))
                .param("closes", utc(dates.closesAt()))
                .update();
    }

    public void rename(Assignment whole, String title) {
        setTitle(whole.id(), title);
        if (whole.isFinalExam()) {
            partsOf(whole).forEach(part -> setTitle(part.id(), partTitle(title, part.partName())));
        }
    }

    private void setTitle(AssignmentId id, String title) {
        sql.sql("update assignment set title = ? where id = ?")
                .params(StoredText.of(title), id.value())
                .update();
    }

    public void change(AssignmentId id, AssignmentTerms terms) {
        sql.sql("update assignment set attempts = :attempts, factors = :factors, late_percent = :late"
                        + WHOLE_AND_PARTS)
                .param("id", id.value())
                .param("attempts", terms.attempts().most())
                .param("factors", factors(terms.attempts()))
                .param("late", percent(terms.late()))
                .update();
    }

    /// Stores the edited rubrics, and returns false if they do not fit.
    public boolean changeRubrics(AssignmentId id, EditedRubrics rubrics) {
        String json = RubricJson.write(rubrics);
        if (json.length() > MAX_RUBRICS_LENGTH) {
            return false;
        }
        sql.sql("update assignment set rubrics = :rubrics where id = :id")
                .param("id", id.value())
                .param("rubrics", json)
                .update();
        return true;
    }

    /// Hides an assignment from learners and staff, or shows it again if the time is empty.
    public void setRemoved(AssignmentId id, Optional<Instant> at) {
        sql.sql("update assignment set removed_at = :at" + WHOLE_AND_PARTS)
                .param("id", id.value())
                .param("at", utc(at))
                .update();
    }

    /// Makes a removal final: the attempts become practice.
    public void takeBack(AssignmentId id, Instant now) {
        sql.sql("update assignment set taken_back_at = :now, removed_at = coalesce(removed_at, :now)" + WHOLE_AND_PARTS)
                .param("id", id.value())
                .param("now", utc(now))
                .update();
    }

    private static String factors(AttemptRule rule) {
        return rule.factors().stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static @Nullable Double percent(LateRule rule) {
        return rule instanceof LateRule.PerDay(var percent) ? percent : null;
    }

    public void linkCanvas(AssignmentId id, String canvasId) {
        sql.sql("update assignment set canvas_id = :canvas where id = " + WHOLE_ID)
                .param("id", id.value())
                .param("canvas", canvasId)
                .update();
    }

    public void pin(AssignmentId id, PinnedLab lab) {
        sql.sql("""
                        update assignment set lab_revision = :revision, lab_hash = :hash, possible = :possible
                        where id = :id""")
                .param("id", id.value())
                .param("revision", lab.revision())
                .param("hash", lab.hash())
                .param("possible", lab.possible())
                .update();
    }

    public void release(AssignmentId id, Optional<Instant> at) {
        sql.sql("update assignment set released_at = :at" + WHOLE_AND_PARTS)
                .param("id", id.value())
                .param("at", utc(at))
                .update();
    }

    public void allow(AssignmentId id, Allowance allowance) {
        withdraw(id, allowance.learner());
        sql.sql("insert into assignment_allowance (assignment_id, learner_id, extra_minutes, attempts, reason)"
                        + " values (" + WHOLE_ID + ", :learner, :minutes, :attempts, :reason)")
                .param("id", id.value())
                .param("learner", allowance.learner().value())
                .param("minutes", allowance.extraMinutes())
                .param("attempts", allowance.attempts().orElse(null))
                .param("reason", StoredText.of(allowance.reason()))
                .update();
    }

    public void withdraw(AssignmentId id, PersonId learner) {
        sql.sql("delete from assignment_allowance where learner_id = :learner and assignment_id = " + WHOLE_ID)
                .param("id", id.value())
                .param("learner", learner.value())
                .update();
    }

    public List<Allowance> allowances(AssignmentId id) {
        return sql.sql(ALLOWANCES + " order by learner_id")
                .param("id", id.value())
                .query(AssignmentRows::allowance)
                .list();
    }

    /// All that one learner is allowed, by the [Assignment#wholeId].
    public Map<AssignmentId, Allowance> allowances(PersonId learner) {
        var all = new LinkedHashMap<AssignmentId, Allowance>();
        sql.sql("""
                        select assignment_id, learner_id, extra_minutes, attempts, reason from assignment_allowance
                        where learner_id = :learner""").param("learner", learner.value()).query(row -> {
            all.put(new AssignmentId(row.getLong("assignment_id")), AssignmentRows.allowance(row, 0));
        });
        return all;
    }

    public Optional<Allowance> allowance(AssignmentId id, PersonId learner) {
        return sql.sql(ALLOWANCES + " and learner_id = :learner")
                .param("id", id.value())
                .param("learner", learner.value())
                .query(AssignmentRows::allowance)
                .optional();
    }

    private static OffsetDateTime utc(Instant time) {
        return time.atOffset(ZoneOffset.UTC);
    }

    private static @Nullable OffsetDateTime utc(Optional<Instant> time) {
        return time.map(AssignmentTables::utc).orElse(null);
    }
}
