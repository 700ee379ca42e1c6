package io.faultline.authoring;

import io.faultline.account.CurrentPerson;
import io.faultline.account.person.Person;
import io.faultline.course.access.ClassCopier;
import io.faultline.course.classes.ClassId;
import io.faultline.lab.AuthoredLabIds;
import io.faultline.workbench.library.PublishedLabs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The table `lab_publication`, and who may open a lab because of it or because of an assignment.
@Component
final class LabPublicationTable implements PublishedLabs, ClassCopier {
    private static final String OFFERED = """
            select p.lab_id, p.hash from lab_publication p
            join authored_lab l on l.id = p.lab_id and l.deleted_at is null
            join lab_revision r on r.hash = p.hash
            """;
    private static final String TAUGHT = """
            (select s.class_id from class_staff s join course_class c on c.id = s.class_id
            where s.person_id = :person and c.deleted_at is null)""";
    private static final String ATTENDED = """
            (select e.class_id from enrolment e join course_class c on c.id = e.class_id
            where e.person_id = :person and e.left_at is null and c.deleted_at is null)""";

    private final JdbcClient sql;
    private final AuthoredLabTables labs;
    private final CurrentPerson current;

    LabPublicationTable(JdbcClient sql, AuthoredLabTables labs, CurrentPerson current) {
        this.sql = sql;
        this.labs = labs;
        this.current = current;
    }

    /// Returns the publications of a lab in classes that are not deleted.
    List<LabPublication> findByLab(String lab) {
        return sql.sql("""
                        select p.*, r.revision from lab_publication p
                        join lab_revision r on r.hash = p.hash join course_class c on c.id = p.class_id
                        where p.lab_id = ? and c.deleted_at is null order by c.course_id, c.id""")
                .param(lab)
                .query((row, _) -> new LabPublication(
                        lab,
                        new ClassId(row.getLong("class_id")),
                        row.getString("hash"),
                        row.getInt("revision"),
                        row.getLong("draft_version"),
                        row.getBoolean("practice")))
                .list();
    }

    Optional<LabPublication> find(String lab, ClassId classId) {
        return findByLab(lab).stream()
                .filter(publication -> publication.classId().equals(classId))
                .findFirst();
    }

    boolean isArchived(ClassId classId) {
        return exists(sql.sql("select 1 from course_class where id = ? and archived_at is not null")
                .param(classId.value()));
    }

    boolean isDeleted(String lab) {
        return !exists(sql.sql("select 1 from authored_lab where id = ? and deleted_at is null")
                .param(lab));
    }

    void save(LabPublication publication) {
        remove(publication);
        sql.sql("insert into lab_publication (lab_id, class_id, hash, draft_version, practice) values (?, ?, ?, ?, ?)")
                .params(
                        publication.lab(),
                        publication.classId().value(),
                        publication.hash(),
                        publication.draftVersion(),
                        publication.practice())
                .update();
    }

    void remove(LabPublication publication) {
        sql.sql("delete from lab_publication where lab_id = ? and class_id = ?")
                .params(publication.lab(), publication.classId().value())
                .update();
    }

    /// Counts in one class, or in all.
    LabUsage countUsage(String lab, Optional<ClassId> classId) {
        String inClass = classId.map(id -> " and class_id = " + id.value()).orElse("");
        return sql.sql("""
                        select (select count(*) from lab_publication where lab_id = :lab%1$s),
                            (select count(*) from assignment where lab_id = :lab and taken_back_at is null%1$s),
                            (select count(*) from attempt where lab_id = :lab and not replaced
                                and owner_id in (select person_id from enrolment where true%1$s))""".formatted(inClass))
                .param("lab", lab)
                .query((row, _) -> new LabUsage(row.getInt(1), row.getInt(2), row.getInt(3)))
                .single();
    }

    @Override
    public void copyClass(ClassId source, ClassId copy) {
        sql.sql("""
                        insert into lab_publication (lab_id, class_id, hash, draft_version, practice)
                        select p.lab_id, ?, p.hash, p.draft_version, p.practice from lab_publication p
                        join authored_lab l on l.id = p.lab_id where p.class_id = ? and l.deleted_at is null""").params(copy.value(), source.value()).update();
    }

    @Override
    public List<Revision> findByClass(long classId) {
        return revisions(sql.sql(OFFERED + "where p.class_id = ? order by r.title, p.lab_id")
                .param(classId));
    }

    @Override
    public List<Revision> findForPractice() {
        var newest = new LinkedHashMap<String, Revision>();
        current.get()
                .map(caller -> revisions(sql.sql(OFFERED + "where p.practice and p.class_id in " + classesOf(caller)
                                + " order by r.revision desc")
                        .param("person", caller.id().value())))
                .orElse(List.of())
                .forEach(revision -> newest.putIfAbsent(revision.id(), revision));
        return newest.values().stream()
                .sorted(Comparator.comparing(Revision::id))
                .toList();
    }

    @Override
    public Optional<String> findPermitted(String id, String hash) {
        return current.get().flatMap(caller -> {
            Optional<String> previewed = AuthoredLabIds.findPreviewed(id);
            if (previewed.isPresent()) {
                return labs.findVisible(caller.id(), previewed.get())
                        .flatMap(lab -> hash.isEmpty() ? labs.findPreviewHash(lab.id()) : Optional.of(hash));
            }
            var permitted = new ArrayList<>(findOffered(caller, id));
            // A learner opens an assignment by its revision, and cannot practice a lab just because it is assigned.
            if (caller.isInstructor() || !hash.isEmpty()) {
                permitted.addAll(findAssigned(caller, id));
            }
            return permitted.stream()
                    .map(Revision::hash)
                    .filter(one -> hash.isEmpty() || one.equals(hash))
                    .findFirst();
        });
    }

    private List<Revision> findOffered(Person caller, String lab) {
        return revisions(sql.sql(OFFERED + "where p.lab_id = :lab and p.class_id in " + classesOf(caller)
                        + (caller.isInstructor() ? "" : " and p.practice") + " order by r.revision desc")
                .param("lab", lab)
                .param("person", caller.id().value()));
    }

    private List<Revision> findAssigned(Person caller, String lab) {
        return revisions(sql.sql("select lab_id, lab_hash from assignment where lab_id = :lab and class_id in "
                        + classesOf(caller) + " order by lab_revision desc")
                .param("lab", lab)
                .param("person", caller.id().value()));
    }

    private static String classesOf(Person caller) {
        return caller.isInstructor() ? TAUGHT : ATTENDED;
    }

    private static List<Revision> revisions(JdbcClient.StatementSpec query) {
        return query.query((row, _) -> new Revision(row.getString(1), row.getString(2)))
                .list();
    }

    private static boolean exists(JdbcClient.StatementSpec query) {
        return query.query(Integer.class).optional().isPresent();
    }
}
