package io.faultline.course;

import static io.faultline.course.classes.ClassPermission.MANAGE;
import static io.faultline.course.classes.ClassPermission.VIEW;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForSignedIn;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.access.ClassCopier;
import io.faultline.course.access.Reason;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.assignments.RemovalCounts;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseId;
import io.faultline.course.store.AssignmentTables;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.stereotype.Service;

/// Labs that are given to a class: with which dates, how often, and for whom something else holds. What names
/// a class or an assignment must be the caller's own; what is not is refused as if it did not exist.
///
/// A change to a part of a final exam is a change to the whole exam.
@Service
public class Assignments {

    /// The kind of the undoable action that [#takeBack] records; its subject is the assignment.
    public static final String REMOVAL = "assignment-removed";

    public static final int LONGEST_TITLE = 120;

    private static final String CLASS_CLOSED = "This class is closed. You cannot add assignments to it.";
    static final String TITLE_TOO_LONG = "The title can have at most " + LONGEST_TITLE + " characters.";
    private static final BigDecimal MOST_WEIGHT = BigDecimal.valueOf(1_000);

    private final AssignmentTables tables;
    private final AssignmentCreation creation;
    private final Teaching teaching;
    private final AssignmentRemoval removal;
    private final List<ClassCopier> copiers;
    private final Starting starting;
    private final Audit audit;
    private final InstantSource clock;

    Assignments(
            AssignmentTables tables,
            AssignmentCreation creation,
            Teaching teaching,
            AssignmentRemoval removal,
            List<ClassCopier> copiers,
            Starting starting,
            Audit audit,
            InstantSource clock) {
        this.tables = tables;
        this.creation = creation;
        this.teaching = teaching;
        this.removal = removal;
        this.copiers = copiers;
        this.starting = starting;
        this.audit = audit;
        this.clock = clock;
    }

    /// Gives a lab, as it is offered now, to a class.
    @ForInstructors
    public AssignmentResult create(ClassId id, AssignmentPlan plan) {
        var into = teaching.own(id, MANAGE);
        if (!into.isOpen()) {
            return new AssignmentResult.Refused(CLASS_CLOSED);
        }
        var pinned = creation.pin(id, plan);
        var fault = pinned.fault();
        if (fault.isPresent()) {
            return new AssignmentResult.Refused(fault.get());
        }
        return changing(into.course(), () -> creation.add(into, pinned));
    }

    /// Creates several assignments in the given order, all or none.
    ///
    /// A lab that the class already has is refused, so that a repeated request creates nothing twice.
    ///
    /// @return why nothing was created; empty on success
    @ForInstructors
    public Optional<String> createAll(ClassId id, List<AssignmentPlan> plans) {
        var into = teaching.own(id, MANAGE);
        if (!into.isOpen()) {
            return Optional.of(CLASS_CLOSED);
        }
        List<AssignmentCreation.Pinned> all = new ArrayList<>();
        Set<String> labIds = new HashSet<>();
        for (AssignmentPlan plan : plans) {
            var pinned = creation.pin(id, plan);
            var fault = labIds.add(plan.lab()) ? pinned.fault() : Optional.of("The lab is selected twice.");
            if (fault.isPresent()) {
                return Optional.of("“" + pinned.title() + "”: " + fault.get());
            }
            all.add(pinned);
        }
        return audit.change(into.course(), () -> {
            var refusal = tables.of(id).stream()
                    .filter(existing -> labIds.contains(existing.lab().id()))
                    .findFirst()
                    .map(existing -> "“" + existing.title() + "” is already assigned to this class. Reload the page.");
            if (refusal.isEmpty()) {
                all.forEach(pinned -> creation.add(into, pinned));
            }
            return refusal;
        });
    }

    /// Copies an assignment within its class, without its exceptions, attempts, release and Canvas ID.
    ///
    /// @param title blank for that of the source
    @ForInstructors
    public AssignmentResult duplicate(AssignmentId id, String title, Dates dates) {
        var source = teaching.ownWhole(id, MANAGE).assignment();
        var into = teaching.own(source.classId(), MANAGE);
        var name = title.isBlank() ? source.title() : title.strip();
        if (!into.isOpen()) {
            return new AssignmentResult.Refused(CLASS_CLOSED);
        }
        var fault = name.length() > LONGEST_TITLE ? Optional.of(TITLE_TOO_LONG) : dates.fault();
        if (fault.isPresent()) {
            return new AssignmentResult.Refused(fault.get());
        }
        return changing(into.course(), () -> {
            var copies = tables.copy(source, into.id(), name, dates, clock.instant());
            copiers.forEach(copier -> copier.copyAssignments(copies));
            var copy = Objects.requireNonNull(copies.get(source.id()));
            var became = name + ": copy of “" + source.title() + "”, " + dates.words();
            audit.append(into.course(), new Note(AuditKind.ASSIGNMENT_CREATED, AuditSubject.of(copy), "", became, ""));
            return copy;
        });
    }

    /// Grades are worked out anew for everybody, those who have handed in among them.
    @ForInstructors
    public AssignmentResult change(AssignmentId id, AssignmentTerms terms) {
        var own = teaching.ownWhole(id, MANAGE);
        var given = own.assignment();
        var title = terms.title().isBlank() ? given.title() : terms.title().strip();
        if (title.length() > LONGEST_TITLE) {
            return new AssignmentResult.Refused(TITLE_TOO_LONG);
        }
        return changing(own.course(), () -> {
            if (!title.equals(given.title())) {
                tables.rename(given, title);
            }
            tables.change(id, terms);
            audit.append(
                    own.course(),
                    new Note(
                            AuditKind.TERMS_CHANGED,
                            AuditSubject.of(own.assignment().id()),
                            words(given.title(), given.attempts(), given.late()),
                            words(title, terms.attempts(), terms.late()),
                            ""));
            return id;
        });
    }

    /// Changes the relative weights of assignments in a class, all or none. A weight of 0 means that the assignment
    /// does not count toward the total.
    ///
    /// @param weights 0 to 1,000 with at most three decimal places; other assignments keep theirs
    /// @return why not; empty on success
    @ForInstructors
    public Optional<String> changeWeights(ClassId id, Map<AssignmentId, BigDecimal> weights) {
        var course = teaching.own(id, MANAGE).course();
        return audit.change(course, () -> {
            var named = tables.of(id).stream()
                    .filter(given -> weights.containsKey(given.id()))
                    .toList();
            if (named.size() < weights.size()) {
                return Optional.of("An assignment is no longer in this class. Reload the page.");
            }
            var fault = weights.values().stream()
                    .flatMap(weight -> weightFault(weight).stream())
                    .findFirst();
            if (fault.isEmpty()) {
                named.forEach(given -> changeWeight(course, given, weights.getOrDefault(given.id(), given.weight())));
            }
            return fault;
        });
    }

    private void changeWeight(CourseId course, Assignment given, BigDecimal weight) {
        if (weight.compareTo(given.weight()) != 0) {
            tables.changeWeight(given.id(), weight);
            var about = AuditSubject.of(given.id());
            audit.append(course, new Note(AuditKind.TERMS_CHANGED, about, words(given.weight()), words(weight), ""));
        }
    }

    private static String words(BigDecimal weight) {
        return "weight " + weight.stripTrailingZeros().toPlainString();
    }

    static Optional<String> weightFault(BigDecimal weight) {
        if (weight.signum() < 0 || weight.compareTo(MOST_WEIGHT) > 0) {
            return Optional.of("The weight must be between 0 and " + MOST_WEIGHT + ".");
        }
        return weight.stripTrailingZeros().scale() > 3
                ? Optional.of("The weight can have at most three decimal places.")
                : Optional.empty();
    }

    /// Returns what [#takeBack] would hide.
    @ForInstructors
    public RemovalCounts removalCounts(AssignmentId id) {
        return removal.count(teaching.ownWhole(id, MANAGE).assignment());
    }

    /// Removes an assignment. This can be undone for a day; then its attempts stay with their learners as practice.
    ///
    /// @return why not; empty when it is done
    @ForInstructors
    public Optional<String> takeBack(AssignmentId id, String reason) {
        var course = teaching.ownWhole(id, MANAGE).course();
        return Reason.fault(reason)
                .or(() -> audit.change(course, () -> {
                    // Found again under the lock, so that it cannot be removed twice.
                    removal.remove(teaching.ownWhole(id, MANAGE), reason);
                    return Optional.<String>empty();
                }));
    }

    private static String words(String title, AttemptRule attempts, LateRule late) {
        return title + ": attempts " + (attempts.most() == 0 ? "any number" : attempts.most()) + " worth "
                + attempts.factors() + ", late "
                + (late instanceof LateRule.PerDay(var percent) ? percent + " % a day" : "not accepted");
    }

    @ForInstructors
    public AssignmentResult changeDates(AssignmentId id, Dates dates) {
        var own = teaching.ownWhole(id, MANAGE);
        var fault = dates.fault();
        if (fault.isPresent()) {
            return new AssignmentResult.Refused(fault.get());
        }
        return changing(own.course(), () -> {
            Assignment before = teaching.ownWhole(id, MANAGE).assignment();
            tables.change(id, dates);
            audit.append(
                    own.course(),
                    new Note(
                            AuditKind.DATES_CHANGED,
                            AuditSubject.of(before.id()),
                            before.dates().words(),
                            dates.words(),
                            ""));
            return id;
        });
    }

    /// Says to which column of Canvas the grades go, by the number in the address of its assignment; empty for
    /// none.
    @ForInstructors
    public AssignmentResult linkCanvas(AssignmentId id, String canvasId) {
        var own = teaching.ownWhole(id, MANAGE);
        var number = canvasId.strip();
        if (!number.matches("[0-9]{0,20}")) {
            return new AssignmentResult.Refused(
                    "Enter the Canvas assignment ID, which is the last number in the assignment's URL.");
        }
        return changing(own.course(), () -> {
            tables.linkCanvas(id, number);
            audit.append(
                    own.course(),
                    new Note(
                            AuditKind.CANVAS_LINKED,
                            AuditSubject.of(own.assignment().id()),
                            own.assignment().canvasId(),
                            number,
                            ""));
            return id;
        });
    }

    /// Of one class, in the order of their making. A final exam is one.
    @ForInstructors
    public List<Assignment> of(ClassId id) {
        return tables.of(teaching.own(id, VIEW).id());
    }

    /// Returns the assignments of a class, and the parts of its final exams.
    @ForInstructors
    public List<Assignment> withParts(ClassId id) {
        return tables.withParts(teaching.own(id, VIEW).id());
    }

    /// Returns all parts for a final exam or one of its parts, and any other assignment alone.
    @ForInstructors
    public List<Assignment> partsOf(AssignmentId id) {
        return tables.partsOf(find(id));
    }

    @ForInstructors
    public Assignment find(AssignmentId id) {
        return teaching.ownPartOrWhole(id, VIEW).assignment();
    }

    /// All exceptions of one assignment.
    @ForInstructors
    public List<Allowance> allowances(AssignmentId id) {
        return tables.allowances(teaching.ownWhole(id, VIEW).assignment().id());
    }

    /// What the caller has been given, with the dates that hold for them.
    @ForSignedIn
    public List<MyAssignment> mine() {
        return starting.mine();
    }

    /// Begins an attempt for the caller, or comes back to the open one. It is handed in at the workbench.
    @ForSignedIn
    public StartResult start(AssignmentId id) {
        return starting.start(id);
    }

    private AssignmentResult changing(CourseId course, Supplier<AssignmentId> change) {
        return audit.change(
                course,
                () -> new AssignmentResult.Done(tables.find(change.get()).orElseThrow()));
    }
}
