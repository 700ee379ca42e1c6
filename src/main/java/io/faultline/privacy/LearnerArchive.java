package io.faultline.privacy;

import io.faultline.account.person.PersonId;
import io.faultline.course.Assignments;
import io.faultline.course.Gradebook;
import io.faultline.course.access.Audit;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.ClassAuditEntry;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.grades.AttemptGrade;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/// Writes the zip file of a learner's export.
@Component
final class LearnerArchive {

    private static final String ANOTHER_LEARNER = "[another learner]";
    private static final DefaultIndenter INDENT = new DefaultIndenter("  ", "\n");
    private static final ObjectWriter JSON = new JsonMapper()
            .writer()
            .with(new DefaultPrettyPrinter().withObjectIndenter(INDENT).withArrayIndenter(INDENT));
    private static final String CONTENTS = """
            Files
              account.json    The account, enrollment, external identities, exceptions, final grade overrides,
                              saved environments, personal announcements and help requests
              grades.json     The grade in each assignment, and how each attempt's points were calculated
              attempts/       One file per attempt or sandbox: answers, drafts, results, comments and typed commands
              workshops/      One file per workshop that the learner owns
              audit-log.json  The audit entries about the learner

            Times are in UTC. A field that ends in _micros is simulated time since the start of the attempt, in
            microseconds. Fields without a value are omitted.

            Not included
              Hashes of the recovery phrase and of sign-in tokens, and invitation links.
              The participants of workshops, the owners of their actions, and the decision records, which name them.
              The full names and IDs of other learners in comments and reasons, which appear as [another learner].
            """;

    private final JdbcClient sql;
    private final PrivacyRepository repository;
    private final Assignments assignments;
    private final Gradebook gradebook;
    private final Audit audit;
    private final InstantSource clock;

    LearnerArchive(
            JdbcClient sql,
            PrivacyRepository repository,
            Assignments assignments,
            Gradebook gradebook,
            Audit audit,
            InstantSource clock) {
        this.sql = sql;
        this.repository = repository;
        this.assignments = assignments;
        this.gradebook = gradebook;
        this.audit = audit;
        this.clock = clock;
    }

    LearnerExport write(CourseClass courseClass, PrivacyRepository.Learner learner, List<String> unreleased) {
        Set<PersonId> accounts = repository.accountsOf(learner.id());
        List<ClassAuditEntry> log = audit.all(courseClass.course());
        var directory = new CourseDirectory(sql, courseClass.course(), log);
        var classmates = new HashSet<>(directory.learnersOf(courseClass.id()));
        classmates.removeAll(accounts);
        Mentions others = directory.mentions(classmates, Optional.of(courseClass.id()), ANOTHER_LEARNER);
        List<String> names = directory.names(accounts.stream());
        UnaryOperator<String> withoutOthers = text -> others.inFreeText(text, names);
        var reader = new ExportReader(sql, Optional.of(courseClass.id()), withoutOthers);
        var entries = log.stream()
                .map(ClassAuditEntry::entry)
                .filter(entry ->
                        entry.about().learner().filter(accounts::contains).isPresent())
                .map(entry -> auditEntry(Redactor.replaceMentions(entry, others, directory), reader))
                .toList();
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            add(zip, "README.txt", readMe(courseClass, learner.name(), unreleased));
            for (long id : PrivacyRepository.values(accounts)) {
                String name = id == learner.id().value() ? "account" : "merged-account-" + id;
                add(zip, name, reader.document(ExportedTable.PERSON, id));
            }
            add(zip, "grades", Optional.of(grades(courseClass.id(), learner.id(), withoutOthers)));
            addWork(zip, reader, accounts);
            add(zip, "audit-log", Optional.of(entries));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        String day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).toString();
        return new LearnerExport("learner-" + learner.id().value() + "-" + day + ".zip", bytes.toByteArray());
    }

    /// Writes the account and work of a local profile, which has no class, grades or audit entries.
    LearnerExport writeProfile(PersonId profile) {
        var reader = new ExportReader(sql, Optional.empty(), UnaryOperator.identity());
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            add(zip, "account", reader.document(ExportedTable.PERSON, profile.value()));
            addWork(zip, reader, Set.of(profile));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        LocalDate day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        return new LearnerExport("profile-" + day + ".zip", bytes.toByteArray());
    }

    private void addWork(ZipOutputStream zip, ExportReader reader, Set<PersonId> accounts) throws IOException {
        for (long id : repository.attemptsOf(accounts)) {
            add(zip, "attempts/attempt-" + id, reader.document(ExportedTable.ATTEMPT, id));
        }
        for (long id : repository.workshopsOf(accounts)) {
            add(zip, "workshops/workshop-" + id, reader.document(ExportedTable.WORKSHOP, id));
        }
    }

    private String readMe(CourseClass courseClass, String name, List<String> unreleased) {
        String notice = unreleased.isEmpty()
                ? "This export contains no unreleased grades."
                : "This export contains UNRELEASED GRADES for:\n  " + String.join("\n  ", unreleased);
        return "Data that Faultline stores about " + name + "\nClass: " + courseClass.name() + "\nExported: "
                + clock.instant().truncatedTo(ChronoUnit.SECONDS) + "\n\n" + notice + "\n\n" + CONTENTS;
    }

    /// Grades are calculated, not stored, so they come from the gradebook.
    private List<Map<String, Object>> grades(ClassId classId, PersonId learner, UnaryOperator<String> withoutOthers) {
        var grades = new ArrayList<Map<String, Object>>();
        for (Assignment assignment : assignments.withParts(classId)) {
            var grade = new LinkedHashMap<String, Object>();
            grade.put("assignment_id", assignment.id().value());
            grade.put("assignment_title", assignment.title());
            grade.put("released", assignment.isReleased());
            gradebook.learnerGrades(assignment.id()).stream()
                    .filter(own -> own.learner().equals(learner))
                    .forEach(own -> {
                        own.row().points().or(own.cell()::points).ifPresent(points -> grade.put("points", points));
                        own.cell().outcome().ifPresent(outcome -> grade.put("result", outcome.label()));
                    });
            grade.put("possible", assignment.lab().possible());
            List<AttemptGrade> attempts =
                    assignment.isFinalExam() ? List.of() : gradebook.attempts(assignment.id(), learner);
            grade.put(
                    "attempts",
                    attempts.stream()
                            .map(attempt -> attemptGrade(attempt, withoutOthers))
                            .toList());
            grades.add(grade);
        }
        return grades;
    }

    private record Step(String description, BigDecimal points) {}

    private static Map<String, Object> attemptGrade(AttemptGrade attempt, UnaryOperator<String> withoutOthers) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("attempt_id", attempt.attempt().id().value());
        fields.put("submitted", attempt.isHandedIn());
        fields.put("points", attempt.sheet().points());
        fields.put("possible", attempt.sheet().possible());
        fields.put(
                "calculation",
                attempt.sheet().lines().stream()
                        .map(line -> new Step(withoutOthers.apply(line.words()), line.amount()))
                        .toList());
        return fields;
    }

    private static Map<String, Object> auditEntry(AuditEntry entry, ExportReader reader) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("number", entry.seq());
        fields.put("time", entry.at().toString());
        fields.put("who", entry.who());
        fields.put("action", entry.what().words());
        entry.about()
                .assignment()
                .flatMap(id -> reader.assignmentTitle(id.value()))
                .ifPresent(title -> fields.put("assignment_title", title));
        entry.about().attempt().ifPresent(id -> fields.put("attempt_id", id.value()));
        entry.about().check().ifPresent(id -> fields.put("check_id", id));
        fields.put("old_value", entry.was());
        fields.put("new_value", entry.became());
        fields.put("reason", entry.reason());
        fields.values().removeIf(""::equals);
        return fields;
    }

    private static void add(ZipOutputStream zip, String name, Optional<?> document) throws IOException {
        if (document.isPresent()) {
            add(zip, name + ".json", JSON.writeValueAsString(document.get()) + "\n");
        }
    }

    private static void add(ZipOutputStream zip, String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(text.getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }
}
