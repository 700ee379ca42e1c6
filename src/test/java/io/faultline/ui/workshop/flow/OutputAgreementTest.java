package io.faultline.ui.workshop.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Scenario;
import io.faultline.audit.Customer;
import io.faultline.planning.inventory.reader.InventoryFile;
import io.faultline.planning.inventory.reader.InventoryReader;
import io.faultline.planning.simulation.RandomScenarios;
import io.faultline.ui.flows.SimulatedBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ApplicationContext;

/// Checks that the summary, the cards, the record and the JSON show the same verdicts and conditions.
class OutputAgreementTest extends FlowFixture {

    private static final String DATE = "assessmentDate: 2027-01-15\n";
    private static final List<String> VERDICTS = List.of("met", "met-if", "unknown", "not-met");

    /// The accessible names of the icons, in the order of the verdicts.
    private static final List<String> ICONS = List.of("Met", "Condition", "Not checked", "Not met");

    @TempDir
    private Path folder = Path.of("");

    OutputAgreementTest(ApplicationContext beans) {
        super(beans);
    }

    /// Seed 25 has a witness that is only advised.
    /// Every third scenario asks for new hosts, which are then no condition.
    static Stream<String> scenarios() {
        return Stream.concat(
                        LongStream.range(0, Sweep.of(9, 300)).mapToObj(seed -> {
                            Customer customer = RandomScenarios.customer(seed).without("assessmentDate");
                            return seed % 3 == 2
                                    ? customer.without("target").scenario() + "target: replace\n"
                                    : customer.scenario();
                        }),
                        Stream.of(RandomScenarios.kept("outputs")))
                .filter(text ->
                        !Scenario.of("scenario.yaml", text).together().wanted().isEmpty());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("scenarios")
    void allOutputsOfASeededScenarioAgree(String scenario) throws IOException {
        String text = scenario + DATE;
        PrintedAdvice printed = PrintedAdvice.of(write("scenario.yaml", text));

        if (printed.summary().startsWith("The scenario has no requirements.")) {
            assertThat(scenario).as("its only group").contains("exempt");
            assertThat(printed.jsonVerdicts(0)).isEmpty();
            return;
        }
        assertPrintedOutputsAgree(printed);
        assertScreensAgree(advisor(Scenario.of("scenario.yaml", text), FlowStep.REQUIREMENTS), printed);
    }

    @Test
    void allOutputsOfASimulatedInventoryAgree() throws IOException {
        String text = "format: faultline/scenario/1\nneeds: { unplannedHostFailure: { rto: 10m } }\n" + DATE;
        String vms = write("vInfo.csv", """
                VM,Powerstate,Template,CPUs,Memory,Provisioned MiB,Cluster,Host
                Erp,poweredOn,False,4,65536,102400,Prod,esx1
                Web,poweredOn,False,2,65536,102400,Prod,esx2
                Old,poweredOff,False,2,4096,102400,Prod,esx2
                """);
        String hosts = write("vHost.csv", """
                Host,Cluster,CPU Model,# CPU,# Cores,# Memory
                esx1,Prod,AMD EPYC 7543 32-Core Processor,1,32,131072
                esx2,Prod,AMD EPYC 7543 32-Core Processor,1,32,131072
                """);
        PrintedAdvice printed =
                PrintedAdvice.of(write("scenario.yaml", text), "--inventory", vms, "--inventory", hosts, "--prove");
        SimulatedBrowser browser =
                workshop(InventoryReader.read(List.of(read(vms), read(hosts))), FlowStep.REQUIREMENTS);
        act(browser, state -> state.edit(_ -> Scenario.of("scenario.yaml", text)));

        assertThat(printed.jsonConditions(0, "kind")).contains("conversion");
        assertPrintedOutputsAgree(printed);
        assertScreensAgree(awaitSimulation(browser), printed);
    }

    private static void assertPrintedOutputsAgree(PrintedAdvice printed) {
        assertThat(printed.jsonVerdicts(0)).isNotEmpty();
        if (printed.summary().startsWith("No design fits.")) {
            assertThat(printed.jsonVerdicts(0)).noneMatch(verdict -> verdict.matches(".*: met(-if)?"));
        } else {
            assertThat(printed.summaryVerdicts()).as("summary").hasSameElementsAs(printed.jsonVerdicts(0));
            assertThat(printed.summaryConditions()).as("summary").isEqualTo(printed.recordConditions());
        }
        assertThat(printed.recordVerdicts()).as("record").hasSameElementsAs(printed.jsonVerdicts(0));

        assertThat(printed.recordConditions())
                .filteredOn(text -> !text.startsWith("Make the listed purchases") && !text.startsWith("Someone starts"))
                .isSubsetOf(printed.jsonConditions(0, "text"));
        assertThat(printed.jsonConditions(0, "detail"))
                .map(detail -> detail.replace("Holds while ", "Confirm that "))
                .allMatch(printed.record()::contains);
    }

    private static void assertScreensAgree(SimulatedBrowser browser, PrintedAdvice printed) {
        assertThat(panelVerdicts(browser)).as("panel").isEqualTo(worstByRequirement(printed.jsonVerdicts(0)));
        if (!printed.recordConditions().isEmpty()) {
            assertThat(browser.texts(".recommendation").getFirst())
                    .contains(printed.recordConditions().size() + " condition");
        }
        for (int design = 0; design < printed.json().path("designs").size(); design++) {
            int index = design;
            act(browser, state -> state.select(index));
            assertCardAgrees(goTo(browser, FlowStep.OPTIONS), printed, design);
            assertDecisionAgrees(goTo(browser, FlowStep.DECISION), printed, design);
        }
    }

    private static void assertCardAgrees(SimulatedBrowser browser, PrintedAdvice printed, int design) {
        assertThat(iconVerdicts(browser, ".selected .option-result").getFirst())
                .as("card %d", design)
                .isEqualTo(designVerdict(printed, design));
        if (design == 0 && !printed.recordConditions().isEmpty()) {
            assertThat(browser.texts(".selected .option-verdict").getFirst())
                    .contains(printed.recordConditions().size() + " condition");
        }
    }

    private static void assertDecisionAgrees(SimulatedBrowser browser, PrintedAdvice printed, int design) {
        assertThat(iconVerdicts(browser, ".decision-overview .flow-badge"))
                .as("decision %d", design)
                .containsExactly(designVerdict(printed, design));
        List<String> details = printed.jsonConditions(design, "detail");
        if (details.isEmpty()) {
            assertThat(browser.texts(".decision-side button")).doesNotContain("Full text");
            return;
        }
        if (design == 0) {
            assertThat(browser.texts(".decision-lines .flow-line"))
                    .filteredOn(printed.recordConditions()::contains)
                    .isEqualTo(printed.recordConditions());
        }
        assertThat(browser.press("Full text").texts(".open-items .flow-line")).containsAll(details);
    }

    private static String designVerdict(PrintedAdvice printed, int design) {
        return printed.json().at("/designs/" + design + "/displayedVerdict").asString();
    }

    private static Map<String, String> panelVerdicts(SimulatedBrowser browser) {
        List<String> rows = browser.texts(".recommendation-results li");
        List<String> verdicts = iconVerdicts(browser, ".recommendation-results");
        Map<String, String> byRequirement = new HashMap<>();
        for (int row = 0; row < rows.size(); row++) {
            byRequirement.put(
                    PrintedAdvice.requirement(
                                    rows.get(row).replaceFirst("^(Not met|Unknown|Met( for .* VMs?)?( if)?) ", ""))
                            .findFirst()
                            .orElseThrow(),
                    verdicts.get(row));
        }
        return byRequirement;
    }

    private static List<String> iconVerdicts(SimulatedBrowser browser, String within) {
        return browser.attributes(within + " .flow-icon", "aria-label").stream()
                .map(icon -> VERDICTS.get(ICONS.indexOf(icon)))
                .toList();
    }

    private static Map<String, String> worstByRequirement(List<String> verdicts) {
        Map<String, String> worst = new HashMap<>();
        for (String verdict : verdicts) {
            String[] parts = verdict.split(": ", 2);
            worst.merge(parts[0], parts[1], BinaryOperator.maxBy(Comparator.comparingInt(VERDICTS::indexOf)));
        }
        return worst;
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static InventoryFile read(String file) throws IOException {
        return new InventoryFile(file, Files.readAllBytes(Path.of(file)));
    }
}
