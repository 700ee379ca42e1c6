package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.faultline.planning.report.WordContent;
import io.faultline.rehearsal.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("long")
class AdviseBillOfMaterialsTest {

    /// Needs a third host, with licenses for its 16 cores.
    private static final String SCENARIO = """
            format: faultline/scenario/1
            needs: {unplannedHostFailure: {rpo: 0s}}
            have: {windows: 2025, datacenterEdition: yes, hosts: 2, hostCores: 16, hostMemory: 256GB, vmCount: 40,
              vmMemory: 400GB, sharedStorage: yes, witness: yes, buy: [hosts]}
            """;

    @TempDir
    private Path folder = Path.of("");

    private Ran advise(String prices, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), SCENARIO + prices);
        return Ran.by(Stream.concat(Stream.of("advise", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private JsonNode bill(String prices) throws IOException {
        String json = advise(prices).out();
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(Schemas.closed("advice"))
                        .validate(json, InputFormat.JSON))
                .isEmpty();
        return new JsonMapper().readTree(json).at("/designs/0/billOfMaterials");
    }

    @Test
    void withoutPricesThereAreQuantitiesButNoAmounts() throws IOException {
        JsonNode bill = bill("");

        assertThat(bill.findValuesAsString("quantity")).containsExactly("1", "2", "8");
        assertThat(bill.toString()).doesNotContainIgnoringCase("total\"", "amount", "unitPrice");
        assertThat(advise("", "--format", "markdown").out())
                .contains("No total: no unit prices")
                .doesNotContain("| Amount");
    }

    @Test
    void aTotalIsPartialUntilEveryItemHasAPrice() throws IOException {
        assertThat(bill("prices: {host: 9000.10}").path("oneTime").propertyNames())
                .contains("partialTotal")
                .doesNotContain("total");
        assertThat(advise("prices: {currency: EUR, host: 9000.10}", "--format", "markdown")
                        .out())
                .containsSubsequence(
                        "No total. Not priced: Windows Server Datacenter.", "8 two-core packs", "## Appendix")
                .doesNotContain("Partial total");
        assertThat(advise("prices: {currency: EUR, host: 9000, datacenterCorePack: 100}", "--format", "markdown")
                        .out())
                .containsSubsequence("Partial total: 9,800.00 EUR", "Not included: Boot drive (no price).");
        assertThat(bill("prices: {host: 9000.10, bootDrive: 0, datacenterCorePack: 700.05}")
                        .at("/oneTime/total")
                        .asDouble())
                .isEqualTo(14_600.5);
        assertThat(bill("prices: {host: 9000, bootDrive: 0, datacenterCorePack: 0}")
                        .at("/oneTime/total")
                        .asDouble())
                .isEqualTo(9_000);
    }

    @Test
    void ownLinesFromTheScenarioAndFromAPriceFileCount() throws IOException {
        String prices = "prices: {host: 9000, bootDrive: 0, datacenterCorePack: 0,"
                + " lines: [{name: Migration, quantity: 5, price: 900}]}";
        assertThat(bill(prices).at("/oneTime/total").asDouble()).isEqualTo(13_500);
        assertThat(bill(prices.replace(", price: 900", "")).path("oneTime").has("total"))
                .isFalse();

        Path file = Files.writeString(
                folder.resolve("p.yaml"),
                "prices: {lines: [{name: Migration, quantity: 2, price: 1000},"
                        + " {name: Support, price: 50, monthly: yes}]}");
        JsonNode bill = new JsonMapper()
                .readTree(advise(prices, "--prices", file.toString()).out())
                .at("/designs/0/billOfMaterials");
        assertThat(bill.at("/oneTime/total").asDouble()).isEqualTo(11_000);
        assertThat(bill.at("/recurring/total").asDouble()).isEqualTo(50);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{name: A}, {name: A}",
                "{name: ' '}",
                "{name: A, quantity: 0}",
                "{name: A, price: -1}",
                "{price: 1}"
            })
    void anInvalidOwnLineIsRefusedWithItsPlace(String lines) throws IOException {
        Ran ran = advise("prices: {lines: [" + lines + "]}");
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("s.yaml:5");
    }

    @Test
    void theWordFileHasTheBillAndNeedsItsName() throws IOException {
        Path file = folder.resolve("decision.docx");
        String prices = "prices: {lines: [{name: '<b>Migration</b> & more', quantity: 5, price: 900}]}";
        assertThat(advise(prices, "--format", "docx").code()).isEqualTo(2);
        assertThat(advise(prices, "--output", file.toString()).code()).isEqualTo(2);
        assertThat(advise(
                                prices,
                                "--format",
                                "docx",
                                "--output",
                                folder.resolve("s.yaml").toString())
                        .code())
                .isEqualTo(2);
        assertThat(file).doesNotExist();

        assertThat(advise(prices, "--format", "docx", "--output", file.toString()))
                .returns(0, Ran::code)
                .returns("", Ran::out);
        assertThat(WordContent.read(Files.readAllBytes(file)).rows())
                .contains(List.of("<b>Migration</b> & more", "–", "5", "900.00", "4,500.00"));
    }

    @Test
    void theWorkbookHasNumbersAndKeepsTheCurrencyAsText() throws IOException {
        Path file = folder.resolve("bill.xlsx");

        assertThat(advise(
                                "prices: {currency: '=1+1', host: 0, datacenterCorePack: 700.05}",
                                "--bill-of-materials",
                                file.toString())
                        .code())
                .isZero();
        try (var workbook = new ReadableWorkbook(file.toFile())) {
            List<Row> rows = workbook.getFirstSheet().read();
            assertThat(rows.get(2).getCellText(6)).isEmpty();
            assertThat(rows.get(4).getCellText(0)).isEqualTo("Partial total");
            assertThat(rows.get(4).getCell(6).asNumber()).isEqualByComparingTo("5600.40");
            assertThat(rows.get(4).getCell(7))
                    .returns(CellType.STRING, Cell::getType)
                    .returns("=1+1", Cell::getText);
        }
    }

    @ParameterizedTest
    @CsvSource({"s.yaml, does not end in .xlsx", "none/b.xlsx, does not exist", "vms.xlsx, is part of the inventory"})
    void aWrongPathIsRefusedAndNoInputIsReplaced(String name, String reason) throws IOException {
        Path inventory = Files.writeString(folder.resolve("vms.xlsx"), "kept");
        Ran ran = advise(
                "",
                "--inventory",
                inventory.toString(),
                "--bill-of-materials",
                folder.resolve(name).toString());

        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains(reason);
        assertThat(inventory).hasContent("kept");
    }
}
