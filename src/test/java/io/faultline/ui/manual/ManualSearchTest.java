package io.faultline.ui.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ManualSearchTest {
    @ParameterizedTest
    @CsvSource({
        "extra time, exams#extra-time.*",
        "How do I give a student extra time?, exams.*",
        "backup, operations#.*back.*",
        "backing up, operations#.*back.*",
        "Move-VM, cmdlets/hyper-v#move-vm",
        "move-vmstor, cmdlets/hyper-v#move-vmstorage",
        "reset password, operations#.*(password|sign-in).*",
        "RVTools, inventory-formats#rvtools",
        "Exchange with Hyper-V Replica, inventory#exchange.*",
        "where to put the witness, concepts#where-to-put-the-witness",
        "SSL certificate, operations#.*(https|certificate).*",
        "closed book, exams#closed-book.*",
        "create a self-signed certificate, operations#create-a-self-signed-certificate",
        "how do I know if the backup failed, operations#.*failed.*",
        "can students use the glossary in a closed-book exam, exams#closed-book.*",
        "moodle, lti#register-moodle"
    })
    void theBestSectionComesFirst(String query, String address) {
        Document results = ServedManual.search(query);
        List<String> links = results.select(".manual-results a").eachAttr("href");

        assertThat(links.getFirst()).as("%s", links).matches("/help/" + address);
        assertThat(links).filteredOn(link -> link.startsWith("/help")).allMatch(ServedManual::resolves);
        assertThat(results.select(".manual-results li:first-child mark")).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"DPO-005, DPO-005", "what is dqu-002, DQU-002", "rule for the version that the policy allows, DPO-005"})
    void aRuleIsFoundInTheCatalog(String query, String id) {
        assertThat(ServedManual.search(query).select(".manual-results a").eachAttr("href"))
                .startsWith("/rules/" + id);
    }

    @ParameterizedTest
    @CsvSource({
        "policies, policy",
        "graded, grading",
        "VMs, VM",
        "log in, sign-ins",
        "submitted, submit",
        "classes, class",
        "migration, migrate"
    })
    void formsOfAWordAreOneTerm(String one, String other) {
        assertThat(SearchTerms.of(one)).hasSize(1).isEqualTo(SearchTerms.of(other));
    }

    @Test
    void aNetworkStateIsDefined() {
        assertThat(ServedManual.search("what does Partitioned mean")
                        .select(".manual-results a")
                        .eachText()
                        .getFirst())
                .contains("Partitioned");
    }

    @Test
    void thePageSaysWhenWordsWereNotFound() {
        assertThat(ServedManual.search("RVTools zebra").text()).contains("No section has all of these words");
        assertThat(ServedManual.search("zebra").text()).contains("No section matches");
        assertThat(ServedManual.search("*(").text()).contains("No section matches");
        assertThat(ServedManual.search(" ").text()).contains("Enter a task");
    }

    @Test
    void theQueryStaysTextAndIsLimited() {
        String query = "\"></title><u>exam</u> %s $1";
        Document page = ServedManual.search(query);

        assertThat(page.select("u")).isEmpty();
        assertThat(page.select("input").val()).isEqualTo(query);
        assertThat(ServedManual.search("x".repeat(5_000)).select("input").val()).hasSize(ManualSite.MAX_QUERY_LENGTH);
    }
}
