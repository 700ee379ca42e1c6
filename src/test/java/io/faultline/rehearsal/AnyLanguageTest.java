package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Script;
import io.faultline.rehearsal.json.RunJson;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A history is compared with the one that another machine made: a server moved from London to Munich goes on with
/// every attempt. The refusals name amounts, which is where languages differ.
class AnyLanguageTest {

    private static final String SCRIPT = """
            defaults: { host: { memory: 64GB }, vm: { memory: 8GB } }
            cluster: { nodes: [HV01, HV02] }
            vms:
              - { name: IIS01, on: HV01, memory: 40.5GB }
              - { name: SQL01, on: HV02, memory: 30.25GB }
            script:
              - Move-ClusterVirtualMachineRole -Name IIS01 -Node HV02 -MigrationType Live
              - (Get-Cluster).SameSubnetThreshold = 1234567
              - (Get-ClusterGroup IIS01).FailoverThreshold = 1234567890123
              - Invoke-CauRun -MaxFailedNodes 12 -Force
              - move-clustervirtualmachinerole -name iis01 -node hv02
              - Get-VM | where name -like 'iis*'
              - Get-Help Move-ClusterVirtualMachineRole
              - Invoke-Fault -PowerLoss HV01
              - settle
              - Get-ClusterGroup
              - Get-VM
            """;

    private final Locale language = Locale.getDefault();
    private final TimeZone zone = TimeZone.getDefault();

    @AfterEach
    void speakAsBefore() {
        Locale.setDefault(language);
        TimeZone.setDefault(zone);
    }

    @ParameterizedTest
    @CsvSource({
        "de-DE, Europe/Berlin",
        "tr-TR, Asia/Istanbul",
        "ar-EG, Africa/Cairo",
        "th-TH-u-nu-thai, Asia/Bangkok",
        "en-US, America/New_York"
    })
    void aHistoryIsTheSameInEveryLanguage(String tag, String place) {
        speak(Locale.ROOT, "UTC");
        List<String> plain = told();
        speak(Locale.forLanguageTag(tag), place);
        assertThat(told()).isEqualTo(plain);
    }

    @Test
    void amountsAreWrittenWithAPoint() {
        speak(Locale.GERMANY, "Europe/Berlin");
        assertThat(told()).anyMatch(line -> line.contains("40.5 GB"));
    }

    private static void speak(Locale language, String place) {
        Locale.setDefault(language);
        TimeZone.setDefault(TimeZone.getTimeZone(place));
    }

    private static List<String> told() {
        Run run = Rehearsal.run(Script.read("test.yaml", SCRIPT));
        List<String> lines = RunJson.lines(run).map(Object::toString).collect(Collectors.toList());
        lines.add(run.fingerprint() + " at " + run.now());
        return lines;
    }
}
