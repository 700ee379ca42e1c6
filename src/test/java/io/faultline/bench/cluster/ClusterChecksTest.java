package io.faultline.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.bench.cluster.JournalCheck.StoredLine;
import io.faultline.bench.cluster.WriterAudit.Write;
import io.faultline.bench.learners.TypedCommand;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The checks of `bench cluster` must fail on data that has been tampered with.
class ClusterChecksTest {
    private static final Map<String, List<TypedCommand>> SENT = Map.of(
            "Ada", List.of(new TypedCommand("a", true), new TypedCommand("b", false), new TypedCommand("c", true)));

    @Test
    void aCommandWithoutAcknowledgementMayBeStoredOrNot() {
        for (JournalCheck check : List.of(check("a", "c"), check("a", "b", "c"))) {
            assertThat(List.of(check.lost(), check.doubled(), check.malformed()))
                    .allMatch(List::isEmpty);
        }
        assertThat(check("a", "b", "c").storedWithoutAcknowledgement()).isEqualTo(1);
    }

    @Test
    void findsLostCommands() {
        assertThat(check("a", "b").lost()).containsExactly("Acknowledged but not stored: c");
        assertThat(check().lost()).hasSize(2);
    }

    @Test
    void findsDoubledCommandsWhetherAcknowledgedOrNot() {
        assertThat(check("a", "c", "c").doubled()).hasSize(1);
        assertThat(check("a", "b", "b", "c").doubled()).hasSize(1);
    }

    @Test
    void findsMalformedJournals() {
        assertThat(check("c", "a").malformed()).singleElement().asString().startsWith("Stored before");
        assertThat(check("a", "x", "c").malformed()).singleElement().asString().contains("did not send");
        assertThat(afterFirstLine(line(1, 3, "c"))).startsWith("Sequence number 2 is missing");
        assertThat(afterFirstLine(line(2, 1, "c"))).contains("another attempt");
        assertThat(afterFirstLine(new StoredLine("Ada", 1, 2, "COMMAND", "c", "error")))
                .startsWith("A replay skips");
    }

    @Test
    void aTakeoverWithANewTokenIsNoSecondWriter() {
        List<Write> writes = List.of(write("A", "A", 1), write("A", "A", 1), write("B", "B", 2), write("A", "A", 4));

        assertThat(WriterAudit.violations(writes)).isEmpty();
        assertThat(WriterAudit.countTakeovers(writes)).isEqualTo(2);
    }

    @Test
    void findsSecondWriters() {
        assertThat(afterTakeover(write("A", "B", 2))).startsWith("The writer did not hold the lease");
        assertThat(afterTakeover(write("B", "", 2))).startsWith("The writer did not hold the lease");
        assertThat(afterTakeover(write("A", "A", 1))).startsWith("The token went back");
        assertThat(afterTakeover(write("A", "A", 2))).startsWith("One token had two writers");
    }

    @Test
    void theScheduleIsSeededAndStartsWithEveryKind() {
        List<FaultKind> schedule = FaultKind.schedule(List.of(FaultKind.values()), 30, new Random(1));

        assertThat(schedule).hasSize(30).isEqualTo(FaultKind.schedule(List.of(FaultKind.values()), 30, new Random(1)));
        assertThat(schedule.subList(0, FaultKind.values().length)).containsExactlyInAnyOrder(FaultKind.values());
    }

    private static JournalCheck check(String... lines) {
        return JournalCheck.of(
                SENT,
                IntStream.range(0, lines.length)
                        .mapToObj(index -> line(1, index + 1, lines[index]))
                        .toList());
    }

    private static String afterFirstLine(StoredLine second) {
        return String.join(
                "\n", JournalCheck.of(SENT, List.of(line(1, 1, "a"), second)).malformed());
    }

    private static StoredLine line(long attempt, long seq, String text) {
        return new StoredLine("Ada", attempt, seq, "COMMAND", text, "");
    }

    private static String afterTakeover(Write write) {
        return String.join("\n", WriterAudit.violations(List.of(write("B", "B", 2), write)));
    }

    private static Write write(String writer, String holder, long token) {
        return new Write(1, "attempt_line at_write", "faultline " + writer, holder, token);
    }
}
