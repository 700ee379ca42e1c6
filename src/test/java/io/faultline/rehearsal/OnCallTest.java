package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.Reply;
import io.faultline.console.Shell;
import io.faultline.eventlog.EventLogs;
import io.faultline.eventlog.Level;
import io.faultline.eventlog.LogEntry;
import io.faultline.eventlog.Message;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The lab `on-call`: whoever reads the logs can tell its causes apart.
class OnCallTest {
    private static final Lab LAB = LabLibrary.in(Path.of("labs")).lab("on-call");
    private static final int CAUSES = 10;
    private static final Map<String, Play> PLAYS = onePlayPerCause();

    private static Map<String, Play> onePlayPerCause() {
        Map<String, Play> plays = new TreeMap<>();
        for (long seed = 1; seed < 200 && plays.size() < CAUSES; seed++) {
            Play play = Play.of(LAB, seed, Mode.EXAM);
            plays.putIfAbsent(play.variant().text("{{incident.id}}"), play);
        }
        return plays;
    }

    @Test
    void eachOfTheTenCausesLeavesATraceOfItsOwnAtTheStart() {
        Map<String, List<String>> traces = new TreeMap<>();
        PLAYS.forEach((cause, play) -> traces.put(cause, errorsAtTheStart(play)));

        assertThat(traces).hasSize(CAUSES);
        assertThat(traces.values()).doesNotHaveDuplicates();
        assertThat(traces.get("refs")).isEmpty(); // only the state of the volume tells
        assertThat(traces.get("adapter")).anyMatch(text -> text.contains("interface for node 'HV02'"));
    }

    @Test
    void everyCodeInADebriefIsLoggedAtTheStartAndCanBeLookedUp() {
        List<String> codes = new ArrayList<>();
        for (Play play : PLAYS.values()) {
            Matcher found =
                    Pattern.compile("0x\\p{XDigit}{8}").matcher(play.variant().text("{{incident.evidence}}"));
            if (found.find()) {
                codes.add(found.group());
                assertThat(errorsAtTheStart(play)).anyMatch(text -> text.contains(found.group()));
                assertThat(Shell.interpret(
                                Rehearsal.of(play).state(), SimTime.ZERO, "certutil -error " + found.group()))
                        .isNotInstanceOf(Reply.Failed.class);
            }
        }
        assertThat(codes).hasSize(7);
    }

    @Test
    void theSetupHasSettledAndItsErrorsHaveAPast() {
        Rehearsal night = Rehearsal.of(Objects.requireNonNull(PLAYS.get("memory")));
        List<LogEntry> log = EventLogs.of(night.state(), night.stage().past());

        assertThat(night.state().vms()).allMatch(vm -> vm.heartbeatOk());
        assertThat(log).anyMatch(entry -> entry.message() == Message.DCOM_PERMISSION);
        assertThat(log.stream()
                        .filter(entry -> entry.message() == Message.DRAIN_FAILED)
                        .map(LogEntry::at))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(night.now()::isAfter);
    }

    private static List<String> errorsAtTheStart(Play play) {
        Rehearsal night = Rehearsal.of(play);

        return EventLogs.of(night.state(), night.stage().past()).stream()
                .filter(entry -> entry.message().level() != Level.INFORMATION)
                .filter(entry -> entry.message() != Message.DCOM_PERMISSION && entry.message() != Message.DNS_TIMEOUT)
                .map(LogEntry::text)
                .toList();
    }
}
