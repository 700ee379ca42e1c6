package io.faultline.rehearsal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.ScriptLine;
import io.faultline.grading.TestResult;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.Rehearsal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A failed test of a build lab names the VM and its state.
@NullMarked
class BuildLabMessagesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            host | wrong-default-resiliency-period | +1s | APP01 (role Unmonitored on HV01)
            host | wrong-no-spare-memory | +1s | APP01 (role Failed on
            host | wrong-no-witness | +1s | APP01 (cluster down, last on HV01)
            host | wrong-no-switch | +1s | APP01 (not connected to the office network)
            host | wrong-two-unclustered-vms-per-host | +1s | (Off on HV01)
            host | golden | Set-VMNetworkAdapterVlan -VMName APP02 -ComputerName HV02 -Access -VlanId 20 | APP01 (OK), APP02 (unreachable on VLAN 20)
            site | wrong-host-too-small | +1s | ERP01 (failed over, but did not start on HV1
            site | wrong-one-direction | +1s | SQL01 failed over to Turin, but reversing its replication was refused.
            site | wrong-no-network | +1s | unreachable for users: ERP01, SQL01.
            site | wrong-undersized-replicas | +1s | less than 16 GB of memory: ERP01
            """)
    void aFlawedDesignIsDescribed(String failure, String solution, String change, String expected) throws IOException {
        String id = "build-for-" + failure + "-failure";
        Play play = Play.of(LabLibrary.shipped().lab(id), 1, Mode.CHALLENGE);
        Rehearsal rehearsal = Rehearsal.of(play);
        Files.readAllLines(Path.of("labs", id, "solutions", solution + ".yaml")).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("- "))
                .forEach(line -> rehearsal.play(ScriptLine.of(play.variant().text(line.substring(2)))));
        rehearsal.play(ScriptLine.of(change));

        assertThat(rehearsal.stage().previewAcceptance().tests())
                .extracting(TestResult::observed)
                .anyMatch(text -> text.contains(expected));
    }
}
