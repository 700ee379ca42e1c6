package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.account.SignInResult;
import io.faultline.course.SchoolDay;
import io.faultline.database.DataFolder;
import io.faultline.database.RecoveringDataSource;
import io.faultline.database.Rows;
import io.faultline.testing.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.crypto.factory.PasswordEncoderFactories;

/// `move-to-postgresql`, and `backup`, `restore` and `password` with `--database`.
@Tag("long")
class PostgresCommandsTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final String TEACHING = "51d5e79/data/teaching";
    private static final List<String> NOT_COPIED = List.of(
            "flyway_schema_history", "SHEDLOCK", "ATTEMPT_LEASE", "SERVER_LEASE", "SERVER_VERSION", "SERVER_PRESENCE");
    private static final String ADD_PERSON = """
            insert into person (scope, name, name_key, role, secret_hash, must_change_password, created_at)
            values ('staff', 'New', 'new', 'INSTRUCTOR', '', false, now()) returning id""";

    private final PostgresServer server = PostgresServer.shared();

    @TempDir
    private Path folder;

    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @ParameterizedTest
    @ValueSource(strings = {"51d5e79/data/learning", "51d5e79/data/midway", TEACHING, "2caa9699/data/term"})
    void aReleasedDatabaseMovesWithItsPasswordsAndJournals(String name) throws IOException {
        DataFolder data = released(name);
        String url = server.newMigratedDatabase();

        Ran moved = succeeds("move-to-postgresql", "--data", data.path(), "--database", url);

        assertThat(moved.out())
                .contains("attempt_line: ", "checksums match", "faultline run --data ", "--database \"" + url);
        assertThat(data.database()).hasSameBinaryContentAs(RELEASED.resolve(name + ".mv.db"));
        assertThat(data.path().toFile().list()).containsExactly("faultline.mv.db");
        String password = "kept-since-" + name.substring(0, name.indexOf('/'));
        String hash = sql(url).queryForObject("select secret_hash from person where name = 'instructor'", String.class);
        assertThat(PasswordEncoderFactories.createDelegatingPasswordEncoder().matches(password, hash))
                .isTrue();
        if (name.startsWith("2caa9699")) { // AccountRoom knows only bcrypt, which the older samples do not use
            assertThat(signIn(url, password)).isInstanceOf(SignInResult.SignedIn.class);
        }
        String journal = "select concat_ws('|', attempt_id, seq, at_micros, kind, line, spoiled) from attempt_line"
                + " order by attempt_id, seq";
        assertThat(sql(url).queryForList(journal, String.class))
                .isNotEmpty()
                .isEqualTo(new JdbcTemplate(h2(data)).queryForList(journal, String.class));
        Long highest = sql(url).queryForObject("select max(id) from person", Long.class);
        assertThat(sql(url).queryForObject(ADD_PERSON, Long.class)).isGreaterThan(highest);
    }

    @Test
    void everyTableReturnsToH2ThroughABackup() throws IOException {
        DataSource memory = Database.empty().source();
        var day = new SchoolDay(folder, new Random(2), memory);
        for (int step = 0; step < 60 && emptyTables(memory).size() > 3; step++) {
            day.next();
        }
        // Only an upgrade fills these three.
        new JdbcTemplate(memory).execute("""
                insert into attempt_stretch select min(id), 9, 0, 1, 2, 3, 4, min(opened_at), 'a', 'b', 5, 'c'
                    from attempt;
                insert into attempt_kept_check select min(id), 9, 'a', true, 'MET', 1, null, 'b', 'c' from attempt;
                insert into released_exam_result select min(a.id), min(p.id), '1 2', 12.3456789012, 'PASSED'
                    from assignment a, person p""");
        assertThat(emptyTables(memory)).isEmpty();
        var data = new DataFolder(Files.createDirectory(folder.resolve("data")));
        Path script = folder.resolve("day.sql");
        new JdbcTemplate(memory).execute("script nosettings to '" + script + "'");
        new JdbcTemplate(h2(data)).execute("runscript from '" + script + "'");
        String url = server.newDatabase();
        Path backup = folder.resolve("backup.zip");
        var back = new DataFolder(folder.resolve("back"));

        succeeds("move-to-postgresql", "--data", data.path(), "--database", url);
        sql(url).execute("insert into shedlock values ('job', now(), now(), 'a server')");
        succeeds("backup", backup, "--database", url);
        OffsetDateTime beforeRestore = OffsetDateTime.now(ZoneOffset.UTC);
        succeeds("restore", backup, "--data", back.path());

        // A restore changes one value: the undo periods start again.
        OffsetDateTime restarted = new JdbcTemplate(h2(back))
                .queryForObject("select min(done_at) from undoable_action", OffsetDateTime.class);
        assertThat(restarted).isAfter(beforeRestore);
        new JdbcTemplate(memory).update("update undoable_action set done_at = ?", restarted);

        assertThat(new JdbcTemplate(h2(back)).queryForList("select * from shedlock"))
                .isEmpty();
        assertThat(contents(h2(back))).isEqualTo(contents(memory));
    }

    @Test
    void aMoveChangesNothingUnlessBothSidesAreReady() throws IOException, SQLException {
        DataFolder data = released(TEACHING);
        String url = server.newMigratedDatabase();
        sql(url).execute(ADD_PERSON);
        Object[] move = {"move-to-postgresql", "--data", data.path(), "--database", url};
        Object[] replace = Stream.concat(Stream.of(move), Stream.of("--replace", "--save-replaced", folder))
                .toArray();

        try (var running = RecoveringDataSource.open(data)) {
            new JdbcTemplate(running).update("update course set name = ? where id = 1", "a\0b");
            fails("Stop the server", replace);
        }
        fails("Add --replace", move);
        fails("(accounts: 1, attempts: 0)", move);
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute("select pg_advisory_lock_shared(20260001)");
            fails("Stop all servers", replace);
            fails("Stop all servers", "restore", data.database(), "--database", url);
            statement.execute("select pg_advisory_unlock_all()");
        }
        assertThat(people(url)).containsExactly("New");

        assertThat(succeeds(replace).out())
                .contains("table course, column name, row id = 1", "The previous data was saved to " + saved());
        assertThat(people(url)).contains("instructor").doesNotContain("New");
        assertThat(sql(url).queryForObject("select name from course where id = 1", String.class))
                .isEqualTo("a\uFFFDb");
    }

    @Test
    void anOlderSchemaIsMigratedOnlyByARestoreThatSucceeds() throws IOException {
        String url = server.newDatabase();
        Flyway.configure().dataSource(source(url)).target("12").load().migrate();
        sql(url).execute(ADD_PERSON);
        // Changes every name on its way in, which only the verification can notice.
        sql(url).execute("""
                create function garble() returns trigger language plpgsql as 'begin new.name = ''?''; return new; end';
                create trigger garble before insert on person for each row execute function garble()""");
        Object[] restore = {
            "restore", RELEASED.resolve(TEACHING + ".mv.db"), "--database", url, "--save-replaced", folder
        };

        fails("earlier version of Faultline", "password", "New", "--database", url);
        fails("the table person has different values", restore);
        assertThat(people(url)).containsExactly("New");
        assertThat(sql(url).queryForObject("select max(version) from flyway_schema_history", String.class))
                .isEqualTo("0012");

        sql(url).execute("drop trigger garble on person; update person set name = 'Changed later'");
        restore[1] = saved();
        succeeds(restore);
        assertThat(people(url)).containsExactly("New");
        assertThat(Flyway.configure().dataSource(source(url)).load().info().pending())
                .isEmpty();
    }

    @Test
    void aPasswordIsResetBesideRunningServersAndEndsTheSignIns() throws SQLException {
        String url = server.newMigratedDatabase();
        var accounts = new AccountRoom(new Database(source(url)));
        accounts.remember(accounts.instructor("instructor"));
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute("select pg_advisory_lock_shared(20260001)");
            String said = succeeds("password", "instructor", "--database", url).out();

            assertThat(sql(url).queryForList(
                                    "select person_id from sign_in union select person_id from remembered_computer"))
                    .isEmpty();
            assertThat(signIn(url, said.replaceFirst("(?s).*one-time password (\\S+).*", "$1")))
                    .isInstanceOf(SignInResult.SignedIn.class);
        }
    }

    @Test
    void aDatabaseThatIsEmptyForeignOrNewerIsRefused() {
        Path file = folder.resolve("backup.zip");
        String other = server.newDatabase();
        fails("no Faultline data", "backup", file, "--database", other);
        sql(other).execute("create table invoice (id integer)");
        fails("tables of another application, such as 'invoice'", "restore", file, "--database", other);

        String newer = server.newMigratedDatabase();
        sql(newer).execute("update flyway_schema_history set version = '9999' where version = '0028'");
        fails("newer version", "backup", file, "--database", newer);
        fails("newer version", "password", "instructor", "--database", newer);
        fails("create a new, empty database", "restore", file, "--database", newer);
        assertThat(folder).isEmptyDirectory();
    }

    private DataFolder released(String name) throws IOException {
        var data = new DataFolder(Files.createDirectory(folder.resolve("data")));
        Files.copy(RELEASED.resolve(name + ".mv.db"), data.database());
        return data;
    }

    /// Returns the only backup of replaced data.
    private Path saved() throws IOException {
        try (var files = Files.list(folder)) {
            var backups = files.filter(file -> file.toString().endsWith(".zip")).toList();
            assertThat(backups).hasSize(1);
            return backups.getFirst();
        }
    }

    private static List<String> emptyTables(DataSource h2) {
        return new JdbcTemplate(h2)
                .query("""
                select table_name from information_schema.tables
                where table_schema = 'PUBLIC' and row_count_estimate = 0""", (row, _) -> row.getString(1)).stream()
                        .filter(table -> !NOT_COPIED.contains(table))
                        .toList();
    }

    private static List<String> contents(DataSource h2) {
        return Rows.of(h2).texts().stream()
                .filter(row -> NOT_COPIED.stream().noneMatch(row::startsWith))
                .sorted()
                .toList();
    }

    private static SignInResult signIn(String url, String password) {
        return new AccountRoom(new Database(source(url)))
                .accounts.signInInstructor("instructor", password, "127.0.0.1");
    }

    private static List<String> people(String url) {
        return sql(url).query("select name from person", (row, _) -> row.getString(1));
    }

    private static DataSource h2(DataFolder data) {
        return new DriverManagerDataSource(
                "jdbc:h2:file:" + data.path().resolve("faultline") + ";MAX_COMPACT_TIME=0", "sa", "");
    }

    private static DataSource source(String url) {
        return new DriverManagerDataSource(url);
    }

    private static JdbcTemplate sql(String url) {
        return new JdbcTemplate(source(url));
    }

    private static Ran succeeds(Object... arguments) {
        Ran ran = run(arguments);
        assertThat(ran.code()).as(ran.said()).isZero();
        return ran;
    }

    private static void fails(String message, Object... arguments) {
        Ran ran = run(arguments);
        assertThat(ran.err()).contains(message).hasLineCount(2);
        assertThat(ran.code()).isEqualTo(2);
    }

    private static Ran run(Object... arguments) {
        return Ran.by(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    }
}
