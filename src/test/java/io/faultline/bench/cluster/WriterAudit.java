package io.faultline.bench.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Finds attempts with two writers, by triggers that the product does not know of. They record who writes each row of
/// a journal and who holds the lease, once at the write and once more at its commit. Only committed records remain.
public final class WriterAudit {
    /// The prefix of a server's `application_name`.
    private static final String APPLICATION = "faultline ";

    private static final String RECORDS = """
            create schema audit;
            create table audit.journal_write (
                id bigserial, attempt_id bigint, moment text, writer text, holder text, token bigint);
            create function audit.record_write() returns trigger language plpgsql as $$
            begin
                insert into audit.journal_write (attempt_id, moment, writer, holder, token)
                select new.attempt_id, tg_table_name || ' ' || tg_name, current_setting('application_name'),
                       coalesce(lease.server_id, ''), coalesce(lease.token, 0)
                from (select 1) one left join public.attempt_lease lease on lease.attempt_id = new.attempt_id;
                return null;
            end $$""";

    private static final String TRIGGERS = """
            create trigger at_write after insert or update on TABLE
                for each row execute function audit.record_write();
            create constraint trigger at_commit after insert or update on TABLE deferrable initially deferred
                for each row execute function audit.record_write()""";

    private WriterAudit() {}

    /// One record of the audit.
    ///
    /// @param moment the table and the trigger
    /// @param writer the `application_name` of the connection
    /// @param holder the ID of the server with the lease; empty if there is none
    public record Write(long attemptId, String moment, String writer, String holder, long token) {
        /// Returns whether this is the record that every row of `attempt_line` gets when it is committed.
        public boolean isCommitOfLine() {
            return moment.equals("attempt_line at_commit");
        }
    }

    static void install(JdbcClient database) {
        database.sql(RECORDS).update();
        for (String table : List.of("attempt_line", "attempt_mark")) {
            database.sql(TRIGGERS.replace("TABLE", table)).update();
        }
    }

    /// Returns the records in the order in which they were made.
    public static List<Write> read(JdbcClient database) {
        return database.sql("select attempt_id, moment, writer, holder, token from audit.journal_write order by id")
                .query((row, _) ->
                        new Write(row.getLong(1), row.getString(2), row.getString(3), row.getString(4), row.getLong(5)))
                .list();
    }

    /// Describes each write that was not made by the only holder of the newest token.
    public static List<String> violations(List<Write> writes) {
        List<String> found = new ArrayList<>();
        Map<Long, Write> latest = new HashMap<>();
        for (Write write : writes) {
            Write previous = latest.put(write.attemptId(), write);
            if (!write.writer().equals(APPLICATION + write.holder())) {
                found.add("The writer did not hold the lease: " + write);
            } else if (previous != null && write.token() < previous.token()) {
                found.add("The token went back: " + write + " after " + previous);
            } else if (previous != null
                    && write.token() == previous.token()
                    && !write.writer().equals(previous.writer())) {
                found.add("One token had two writers: " + write + " after " + previous);
            }
        }
        return found;
    }

    /// Returns how often an attempt went on with another writer.
    public static int countTakeovers(List<Write> writes) {
        Map<Long, String> writers = new HashMap<>();
        int takeovers = 0;
        for (Write write : writes) {
            String previous = writers.put(write.attemptId(), write.writer());
            if (previous != null && !previous.equals(write.writer())) {
                takeovers++;
            }
        }
        return takeovers;
    }
}
