package io.faultline.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.audit.Customer;
import io.faultline.audit.CustomerGenerator;
import io.faultline.audit.DesignAudit;
import io.faultline.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the independent audit on a few customers. `bench designs` audits 1,000.
@NullMarked
@Tag("long")
class DesignAuditTest {
    private static final JsonMapper JSON = new JsonMapper();

    @Test
    void everyPassingDesignHasEnoughAndLittleMore() {
        int customers = Sweep.of(4, 150);
        var audit = new DesignAudit(new InProcessProduct());

        // Customer 275 has groups with different frequencies, of which one has an estimated share of the writes.
        // The target of customer 543 has less storage at the second site than the customer owns.
        // Exempting a VM of customer 20474 needs a replica beside live migration, and of 20602 a second estimated
        // group.
        // Customer 7310154 has surplus ESXi hosts beside an availability group. The cluster of 7310516 is
        // replaced on request, and that of 7310580 is kept, with totals as with an inventory.
        // An exempt group of 8420076 has a replica for host failures. Exempting a VM of 8420195 changes one group's
        // frequency. The grown inventory of 8420981 has enough memory in total, but not for its largest VMs,
        // and the reverse holds for 9530932. The stretch cluster of 9530011 gets new storage at both sites.
        // The volumes of 10640804 have names but no sizes, and move to a replicated pool.
        // The RTO of 12860595 needs more and smaller hosts, of which its second site then needs more too.
        LongStream.concat(
                        LongStream.rangeClosed(1, customers),
                        LongStream.of(
                                275,
                                543,
                                20_474,
                                20_602,
                                30_139,
                                7_310_154,
                                7_310_516,
                                7_310_580,
                                8_420_076,
                                8_420_195,
                                8_420_981,
                                9_530_011,
                                9_530_932,
                                10_640_804,
                                12_860_595))
                .mapToObj(CustomerGenerator::draw)
                .forEach(audit::check);

        assertThat(audit.findings().violations()).isEmpty();
        assertThat(audit.passing()).isGreaterThanOrEqualTo(customers / 2);
        assertThat(audit.findings().applied()).hasSizeGreaterThan(30);
    }

    @Test
    void theAuditSeesWhatTheCommandLinePrints(@TempDir Path folder) throws IOException {
        Customer customer = LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(CustomerGenerator::draw)
                .filter(drawn ->
                        drawn.source() == Customer.Source.RVTOOLS && drawn.vms().size() < 12)
                .findFirst()
                .orElseThrow()
                .with("assessmentDate", "2027-01-01");
        List<String> arguments = new ArrayList<>(List.of(
                "advise",
                Files.writeString(folder.resolve("customer.yaml"), customer.scenario())
                        .toString()));
        for (Map.Entry<String, String> file : customer.inventory().entrySet()) {
            arguments.addAll(List.of(
                    "--inventory",
                    Files.writeString(folder.resolve(file.getKey()), file.getValue())
                            .toString()));
        }

        JsonNode audited = JSON.readTree(new InProcessProduct().advise(customer).toString());
        JsonNode calculated =
                JSON.readTree(Ran.by(arguments.toArray(String[]::new)).out());
        arguments.add("--prove");
        JsonNode proved = JSON.readTree(Ran.by(arguments.toArray(String[]::new)).out());

        assertThat(audited.path("designs")).isNotEmpty().isEqualTo(calculated.path("designs"));
        assertThat(audited.at("/proofs/0/blueprint").asString())
                .isNotEmpty()
                .isEqualTo(proved.at("/proofs/0/blueprint").asString());
    }

    @Test
    void theAuditUsesNoCodeOfTheProduct() throws IOException {
        try (Stream<Path> sources = Files.list(Path.of("src/test/java/io/faultline/audit"))) {
            assertThat(sources)
                    .isNotEmpty()
                    .allSatisfy(
                            source -> assertThat(source).content().doesNotContainPattern("io\\.faultline\\.(?!audit)"));
        }
    }
}
