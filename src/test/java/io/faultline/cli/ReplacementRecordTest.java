package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ReplacementRecordTest {

    @TempDir
    private Path folder = Path.of("");

    private String record(int vcpus, String have, String target) throws IOException {
        Path vms = Files.writeString(
                folder.resolve("vms.csv"),
                "Name,State,Provisioned Space,RAM GB,CPUs\ndb,Powered On,200 GB,16," + vcpus
                        + "\nold,Powered Off,700 GB,4,2\n");
        Path scenario = Files.writeString(folder.resolve("scenario.yaml"), """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 2h } }
                have: { betweenSites: 200Mbit/s, writes: 1MB/s%s }
                target: { strategy: replace%s }
                """.formatted(have, target));
        return Ran.by("advise", scenario.toString(), "--inventory", vms.toString(), "--prove", "--format", "markdown")
                .out();
    }

    @Test
    void bothSitesRunTheLargestVm() throws IOException {
        assertThat(record(40, "", ""))
                .contains(
                        "2 sockets × 12 cores",
                        "Keep hyper-threading on: ",
                        "Keep hyper-threading on at the second site")
                .doesNotContain("2 sockets × 8 cores", "processorCount", "has only 32");
    }

    @Test
    void statedHostsThatAreTooSmallAreExplained() throws IOException {
        for (String key : List.of("hostCores", "secondSiteHostCores")) {
            assertThat(record(40, ", secondSite: yes, azure: no", ", " + key + ": 16"))
                    .contains("Not met", "the largest VM cannot start")
                    .doesNotContain("processorCount");
        }
    }

    @Test
    void poweredOffVmsAreNotReplicated() throws IOException {
        assertThat(record(2, "", ""))
                .contains("room for the required 200 GiB", "initial replication of 200 GiB", "They are not replicated")
                .doesNotContain("hyper-threading");
    }

    @Test
    void unknownAnswersAreNotReportedAsNo() throws IOException {
        assertThat(record(2, "", ", storage: shared"))
                .contains("was not answered", "It waits for your answer")
                .doesNotContain("given: no", "today: no", "There is no second site", "Second site exists: no");
        assertThat(record(2, ", secondSite: no, azure: no", "")).contains("given: no", "There is no second site");
    }
}
