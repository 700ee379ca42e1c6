package io.faultline.course;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.incidents.IncidentStatus;
import io.faultline.course.incidents.Incidents;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.testing.DraftLab;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.store.AttemptTables;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// A class on a server whose catalog has two symptoms with two causes each, on eight VMs: 32 draws.
@NullMarked
public final class IncidentClass {
    public static final String SERIES = "incidents-all-standard";
    public static final String TOPIC = "incidents-failover-clustering-standard";
    public static final String UNIT = "incidents-unit-roles";

    private static final String ENVIRONMENT = """
            tags: [cluster]
            objects:
              guest: [{ vm: V1 }, { vm: V2 }, { vm: V3 }, { vm: V4 }, { vm: V5 }, { vm: V6 }, { vm: V7 }, { vm: V8 }]
            blueprint:
              windows: 2025
              networks: [{ name: Cluster network, subnet: 10.0.1.0/24, role: both, speed: 10Gbit/s }]
              defaults: { host: { memory: 96GB, cpu: Ice Lake, cores: 32 } }
              cluster: { name: CLU1, nodes: [HV01, HV02, HV03] }
              storage: [{ name: SAN1, volumes: [{ name: CSV1, size: 4TB, bandwidth: 2GB/s }] }]
              vms:
            """
            + IntStream.rangeClosed(1, 9)
                    .mapToObj(number -> "    - { name: V" + number + ", on: HV01, memory: 2GB }\n")
                    .collect(Collectors.joining());
    private static final String SYMPTOM = """
            title: "{{vm}} is NAME"
            object: guest
            tickets: [{ from: Operations, text: "Please check {{vm}}." }]
            acceptance: [{ title: The VM runs., condition: "vms['{{vm}}'].online", fail: It does not run. }]
            guards:
              - { id: stay, rule: Move no VM., never: { event: LiveMigrationCompleted }, fail: One moved., effect: -10 }
            hints: [{ after: {}, cost: 10, text: Look at the role. }]
            """;
    private static final String CAUSE = """
            title: Secret NAME
            topic: failover-clustering
            symptom: SYMPTOM
            setup: ["Stop-ClusterGroup {{vm}}"]
            evidence: [{ query: "Get-ClusterGroup {{vm}}", shows: Offline, text: It is offline. }]
            repair: ["Start-ClusterGroup {{vm}}"]
            explanation: It was stopped.
            prevention: Leave it running.
            lab: draft
            """;

    private final DraftLab files;
    private AccountRoom accounts;
    private CourseRoom room;

    public IncidentClass(Path folder) {
        this(folder, "");
    }

    /// Creates the class with a course of one unit that has these causes, unless there are none.
    public IncidentClass(Path folder, String unitCauses) {
        this(folder, unitCauses, Database.empty());
    }

    IncidentClass(Path folder, String unitCauses, Database database) {
        accounts = new AccountRoom(database);
        files = DraftLab.in(folder)
                .with("lab.yaml", "level: 1\n", "level: 1\nmodes: [guided, exam]\n")
                .write("incidents/environments/small.yaml", ENVIRONMENT);
        for (String symptom : List.of("down", "unreachable")) {
            files.write("incidents/symptoms/" + symptom + ".yaml", SYMPTOM.replace("NAME", symptom));
            for (String cause : List.of(symptom + "-a", symptom + "-b")) {
                files.write(
                        "incidents/causes/" + cause + ".yaml",
                        CAUSE.replace("NAME", cause).replace("SYMPTOM", symptom));
            }
        }
        if (!unitCauses.isEmpty()) {
            writeCourse(unitCauses);
        }
        room = new CourseRoom(files.library(), accounts, new GivenAttempts(accounts.database.sql())).started();
    }

    public CourseRoom room() {
        return room;
    }

    public Incidents incidents() {
        return room.get(Incidents.class);
    }

    /// Restarts the server with a catalog in which every ticket passes its test.
    void restartWithLenientTests() {
        restartWithSymptoms("vms['{{vm}}']", "vms['V9']");
    }

    /// Restarts the server with a text replaced in every symptom.
    void restartWithSymptoms(String from, String to) {
        room.bench.rest();
        for (String symptom : List.of("down", "unreachable")) {
            files.write(
                    "incidents/symptoms/" + symptom + ".yaml",
                    SYMPTOM.replace("NAME", symptom).replace(from, to));
        }
        room = new CourseRoom(files.library(), accounts, new GivenAttempts(accounts.database.sql()));
    }

    /// Restarts the server with other causes in the unit.
    void restartWithUnitCauses(String causes) {
        room.bench.rest();
        writeCourse(causes);
        room = new CourseRoom(files.library(), accounts, new GivenAttempts(accounts.database.sql()));
    }

    /// Starts a server with the same catalog on another database.
    void startOn(Database database) {
        accounts = new AccountRoom(database);
        room = new CourseRoom(files.library(), accounts, new GivenAttempts(database.sql()));
    }

    private void writeCourse(String causes) {
        files.write("catalog.yaml", """
                labs: [{ id: draft, status: active, section: Failover Clustering }]
                units: [{ id: roles, title: Roles, lab: draft, causes: [CAUSES] }]
                """.replace("CAUSES", causes));
    }

    /// Changes the files so that, after a restart, every seed draws another VM.
    void replaceObjects() {
        files.write("incidents/environments/small.yaml", ENVIRONMENT.replaceFirst("guest: .*", "guest: [{ vm: V9 }]"));
    }

    /// Assigns a lab that closes in a week, and continues as the instructor.
    public static Assignment assign(CourseRoom room, String lab, Mode mode, SeedKind seeds) {
        room.atTheDesk();
        return room.assign(new AssignmentPlan(
                lab,
                "Final",
                mode,
                room.plan().dates(),
                AttemptRule.ANY_NUMBER,
                new LateRule.PerDay(0),
                seeds,
                BigDecimal.ONE));
    }

    public Assignment assign(String lab, Mode mode) {
        return assign(room, lab, mode, SeedKind.PER_LEARNER);
    }

    public AttemptId start(Assignment assignment) {
        return ((StartResult.At) room.assignments.start(assignment.id())).attempt();
    }

    Opening opening(AttemptId id) {
        return new AttemptTables(accounts.database.sql()).find(id).orElseThrow();
    }

    IncidentDraw.Key draw(AttemptId id) {
        Opening opening = opening(id);
        return room.bench
                .labs
                .lab(((Task.OfLab) opening.task()).id(), opening.hash())
                .incident()
                .orElseThrow()
                .keyOf(opening.seed());
    }

    void repair(AttemptId id) {
        room.bench.play(id, List.of("Start-ClusterGroup " + draw(id).values().get("vm")));
    }

    /// Runs the commands and the repair, submits, and returns the status that the learner sees.
    public IncidentStatus solve(AttemptId id, String... commands) {
        room.bench.play(id, List.of(commands));
        repair(id);
        room.bench.handIn(id);
        return status(id);
    }

    IncidentStatus status(AttemptId id) {
        return incidents().find(id).orElseThrow().status();
    }
}
