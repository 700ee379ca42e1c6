package io.faultline.ui.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.reader.LabLibrary;
import io.faultline.ui.glossary.Glossary;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Searches the manual with whole questions, as new users type them.
@Tag("long")
class ManualQuestionsTest {
    @ParameterizedTest
    @CsvSource({
        "how do I replicate a VM to a second site, lab=(three-failures|the-site-is-gone|set-up-hyper-v-replica)",
        "why did my VM not fail over, lab=on-call",
        "how do I keep my progress, learner#keep-your-work",
        "give a student extra time, exams#extra-time",
        "export grades to Excel, gradebook#exports",
        "change the pass mark, /help/grading",
        "drop the lowest grade, grading#weighted-total",
        "does growth apply to write rate, assessment#capacity",
        "seed initial replication, runbook-reference#setup",
        "change IP address after failover, vmnetworkadapterfailoverconfiguration",
        "where to put the witness, concepts#where-to-put-the-witness",
        "write a lab, /help/labs",
        "storage spaces direct or SAN, concepts#storage-spaces-direct-or-a-san",
        "reset lab start over, learner#start-a-lab-over",
        "sign in with Active Directory, /help/openid-connect",
        "how to run a workshop, workshops#run-a-90-minute-workshop",
        "how much memory does the server need, operations#size-a-server",
        "changes in 0.4.0, #changes-in-040"
    })
    void theSubjectIsAmongTheFirstThreeResults(String question, String address) {
        assertThat(firstThree(question)).anyMatch(link -> link.matches(".*(" + address + ").*"));
    }

    @ParameterizedTest
    @CsvSource({
        "what is RPO, RPO",
        "what is a witness, Witness",
        "What does S2D stand for?, Storage Spaces Direct",
        "vMotion, vMotion",
        "what is HA, vSphere HA",
        "DRS, DRS",
        "vsan, vSAN",
        "SRM, SRM",
        "EVC, EVC"
    })
    void aDefinitionComesFirstAndReferencesComeLater(String question, String term) {
        assertThat(firstResult(question)).startsWith(term + " Glossary");
        assertThat(firstThree(question)).noneMatch(link -> link.startsWith("/help/upgrade") || isForAuthors(link));
    }

    @Test
    void everyTermIsDefinedInFull() {
        assertThat(Glossary.SHIPPED.terms())
                .allSatisfy(term ->
                        assertThat(firstResult("what is " + term.name())).endsWith(term.definition()));
    }

    @Test
    void onlyTheSummariesOfLabsAreSearched() {
        LabLibrary labs = LabLibrary.shipped();

        assertThat(SearchDocument.collect(ServedManual.MANUAL))
                .filteredOn(document -> document.kind() == SearchDocument.Kind.LAB)
                .flatExtracting(SearchDocument::passages)
                .isEqualTo(
                        labs.offered().stream().map(id -> labs.lab(id).about()).toList());
    }

    private static boolean isForAuthors(String link) {
        return ServedManual.MANUAL
                .findEntry(link.replaceFirst("#.*", ""))
                .filter(entry -> entry.part().equals("Extend"))
                .isPresent();
    }

    private static String firstResult(String question) {
        return ServedManual.search(question)
                .select(".manual-results li:first-child")
                .text();
    }

    private static List<String> firstThree(String question) {
        return ServedManual.search(question)
                .select(".manual-results li:lt(3) a")
                .eachAttr("href");
    }
}
