package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.store.JournalTables;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;

/// Storing a score sheet updates only the checks that differ from their rows.
@NullMarked
@Tag("database")
class CheckRowUpdatesTest {
    private final TestBench bench = TestBench.inMemory();

    @AfterEach
    void close() {
        bench.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        state = 'FAILED' | state = 'PASSED'
        points = 77      | state = 'PASSED'
        at_micros = null | at_micros is not null
        at_micros = 1    | at_micros is null
        seen = 'other'   | state = 'OPEN'
        answer = 'other' | state = 'OPEN'
        """)
    void aRowIsUpdatedOnlyIfOneOfItsValuesDiffers(String change, String condition) {
        bench.labs(_ -> LabSession.LAB);
        LabSession session = new LabSession(bench, bench.open(new Task.OfLab("outage"))).moveVm();
        store(session);
        List<Map<String, Object>> stored = rows();
        assertThat(store(session)).isZero();

        int changed = bench.sql.update("update attempt_check set " + change + " where " + condition);

        assertThat(store(session)).isEqualTo(changed).isBetween(1, stored.size() - 1);
        assertThat(rows()).isEqualTo(stored);
    }

    private List<Map<String, Object>> rows() {
        return bench.sql.queryForList("select * from attempt_check order by check_no");
    }

    /// Returns the number of checks that the database updated.
    private int store(LabSession session) {
        AtomicInteger updated = new AtomicInteger();
        JdbcTemplate counting = new JdbcTemplate(bench.source) {
            @Override
            public int[] batchUpdate(String statement, List<? extends Object[]> arguments) {
                int[] counts = super.batchUpdate(statement, arguments);
                if (statement.contains("attempt_check")) {
                    updated.addAndGet(IntStream.of(counts).sum());
                }
                return counts;
            }
        };
        new JournalTables(counting)
                .write(List.of(new Write.SaveSheet(
                        session.id,
                        LabSession.LAB,
                        session.sheet(),
                        session.view().now(),
                        Instant.EPOCH)));
        return updated.get();
    }
}
