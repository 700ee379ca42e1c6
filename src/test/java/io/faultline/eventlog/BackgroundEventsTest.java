package io.faultline.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.rehearsal.Run;
import io.faultline.testing.Scripted;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackgroundEventsTest {
    private static Run run(boolean enabled, String wait) {
        return Scripted.of(
                        "{ backgroundEvents: " + enabled + ", hosts: [HV01, HV02] }",
                        "+2h",
                        "Invoke-Fault -PowerLoss HV02",
                        wait,
                        "Repair-Fault -PowerLoss HV02",
                        "settle")
                .run();
    }

    private static List<LogEntry> entries(Run run) {
        return EventLogs.of(run.state(), run.events());
    }

    @Test
    void addsEntriesInOrderAndChangesNothingElse() {
        Run with = run(true, "+1d");
        Run without = run(false, "+1d");

        assertThat(with.events()).isEqualTo(without.events());
        assertThat(entries(with)).isSortedAccordingTo(Comparator.comparing(LogEntry::at));
        assertThat(entries(with)).extracting(entry -> entry.message().id()).contains(10016, 1014, 37, 7036, 7040);
        assertThat(entries(with)).filteredOn(entry -> entry.cause() > 0).containsExactlyElementsOf(entries(without));
    }

    @Test
    void coversTheFirstWeekWhileAHostIsRunning() {
        List<String> hosts = entries(run(true, "+20d")).stream()
                .filter(entry -> entry.cause() == 0)
                .map(entry -> entry.hosts().getFirst().name())
                .toList();

        assertThat(hosts).filteredOn("HV01"::equals).hasSize(7 * 24);
        assertThat(hosts).filteredOn("HV02"::equals).hasSize(2);
    }

    @Test
    void incrementalAndPartialReadersAgreeWithAFullRead() {
        Run run = run(true, "+1d");
        EventLogs logs = EventLogs.before(run.state(), run.events());

        assertThat(run.events().stream().flatMap(event -> logs.read(run.state(), List.of(event)).stream()))
                .containsExactlyElementsOf(entries(run));
        assertThat(entries(run))
                .containsSequence(EventLogs.of(
                        run.state(), run.events().subList(1, run.events().size())));
    }
}
