package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A company leaves VMware with 85 running VMs on 8 hosts, and adds an empty second site.
@NullMarked
class SignedLengthTest {

    /// A rationale and an objection replace two of these sentences. With them and a rehearsal, the limit is 770.
    private static final int MOST_WORDS = 735;

    @Test
    void theSignedPartIsShortAndGivesEachTimeOnce(@TempDir Path folder) throws IOException {
        String hosts = IntStream.rangeClosed(1, 8)
                .mapToObj(host -> "esx" + host + ",Production,Intel(R) Xeon(R) Gold 6226R CPU @ 2.90GHz,2,32,262144\n")
                .collect(Collectors.joining("", "Host,Cluster,CPU Model,# CPU,# Cores,# Memory\n", ""));
        String vms =
                "VM,Powerstate,Template,CPUs,Memory,Provisioned MiB,Cluster,Host,OS according to the configuration file\n"
                        + IntStream.range(0, 100).mapToObj(SignedLengthTest::vm).collect(Collectors.joining());
        Path scenario = Files.writeString(folder.resolve("exit.yaml"), """
                format: faultline/scenario/1
                needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 5m }, siteDisaster: { rpo: 15m, rto: 4h } }
                have: { sharedStorage: yes, growthPercent: 20, secondSite: yes, secondSiteCapacity: no, betweenSites: 200Mbit/s,
                        averageWrites: 300GB/day, writes: 30MB/s, peakDuration: 20m, decision: 1h }
                prices: { currency: EUR, datacenterCorePack: 770, host: 14000, bootDrive: 250, sharedStoragePerTb: 400, witness: 1 }
                """);

        String record = Ran.by(
                        "advise",
                        scenario.toString(),
                        "--inventory",
                        Files.writeString(folder.resolve("vInfo.csv"), vms).toString(),
                        "--inventory",
                        Files.writeString(folder.resolve("vHost.csv"), hosts).toString(),
                        "--format",
                        "text",
                        "--as-printed")
                .out();
        String signed = record.substring(0, record.indexOf("APPENDIX"));

        assertThat(Pattern.compile("\\S*\\p{Alnum}\\S*")
                        .matcher(signed)
                        .results()
                        .count())
                .isLessThanOrEqualTo(MOST_WORDS);
        assertThat(signed)
                .startsWith("Cluster with Replica")
                .containsOnlyOnce("about 65 min")
                .containsOnlyOnce("about 11 min")
                .contains("Replication is no backup", "Standalone hosts at the second site", "have booted")
                .doesNotContain("1 h 2 min", "hyper-threading", "another host than today", "Smallest margin");
    }

    private static String vm(int number) {
        return "vm%s,%s,False,%s,%s,50000,Production,esx%s,Microsoft Windows Server %s\n"
                .formatted(
                        number,
                        number < 85 ? "poweredOn" : "poweredOff",
                        number == 0 ? 48 : 2,
                        number == 0 ? 196_608 : number < 44 ? 8_192 : 4_096,
                        number == 0 ? 1 : 2 + number % 7,
                        number == 3 ? 2003 : 2019);
    }
}
