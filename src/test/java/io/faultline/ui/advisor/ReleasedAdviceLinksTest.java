package io.faultline.ui.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.Decision;
import io.faultline.planning.workshop.link.DesignSelection;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.source.ProblemException;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.record.Revisited;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A link to advice holds the whole scenario and what was answered; both are read for ever.
@ViewPackages(classes = ReleasedAdviceLinksTest.class)
@Tag("long")
class ReleasedAdviceLinksTest extends BrowserlessTest {
    private final AnswerFixture fixture = new AnswerFixture();

    @Test
    void aSharedAnswerIsReadWithWhatItRemembers() throws ProblemException, IOException {
        var links = Files.readAllLines(Path.of("src/test/resources/released/51d5e79/links.txt")).stream()
                .filter(link -> link.startsWith("advisor?"))
                .toList();
        assertThat(links).hasSizeGreaterThan(5);
        for (var link : links) {
            var asking = Asking.of(QueryParameters.fromString(link.substring(link.indexOf('?') + 1))
                    .getParameters());
            if (link.endsWith("&edit")) {
                assertThat(asking).as(link).isInstanceOf(Asking.Form.class);
            } else {
                assertThat(asking)
                        .as(link)
                        .isInstanceOfSatisfying(
                                Asking.Answered.class,
                                answered -> assertThat(answered.shared()).isPresent());
            }
        }
    }

    /// The technologies are those that release 2caa9699 shows for each link.
    @ParameterizedTest
    @CsvSource({"0, FAILOVER_CLUSTERING+HYPER_V_REPLICA+LIVE_MIGRATION+STORAGE_SPACES_DIRECT", "1, FAILOVER_CLUSTERING"
    })
    void aReleasedAnswerOpensOnTheSameDesign(int line, String technologies) throws IOException {
        var asked = (Asking.Answered) Asking.of(releasedQuery(line).getParameters());
        var selection = DesignSelection.of(fixture.open(asked.scenario()).analysis(), asked);
        assertThat(String.join("+", DesignKey.of(selection.design()).technologies()))
                .isEqualTo(technologies);
        assertThat(asked.shared()).isEmpty();
    }

    @Test
    void aReleasedRecordOpensOnTheSameDesignAsAnUnchangedDecision() throws IOException {
        var query = releasedQuery(2);
        var page = fixture.showRecord(
                (Asking.Answered) Asking.of(query.getParameters()),
                query.getSingleParameter("n").flatMap(Decision::read),
                LocalDate.of(2027, 3, 1));
        fixture.simulate();

        assertThat(page.title()).contains("Storage Spaces Direct");
        assertThat(AnswerFixture.textOf(page, Revisited.class))
                .startsWith("Recorded on 25 December 2026 and reassessed now: the decision is unchanged.");
        assertThat(Screens.all(Screens.all(page, Revisited.class).getFirst(), ListItem.class))
                .isEmpty();
        assertThat(page.markdown())
                .contains("Decided by Zoë Łukasz on 25 December 2026.", "Ann would buy a small SAN.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HOST_FAILURE  | A failover cluster
            SITE_DISASTER | Hyper-V Replica to the second site
            STORAGE_MOVE  | Storage Live Migration
            PAYROLL       | A failover cluster on Storage Spaces Direct, Live Migration and Hyper-V Replica to the second site
            """)
    void aTitleOfAnEarlierReleaseIdentifiesItsDesign(Founding example, String title) {
        assertThat(DesignKey.ofReleasedTitle(title)
                        .matches(AnswerFixture.calculated(example.scenario()).design()))
                .isTrue();
    }

    private static QueryParameters releasedQuery(int line) throws IOException {
        String link = Files.readAllLines(Path.of("src/test/resources/released/2caa9699/links.txt"))
                .get(line);
        return QueryParameters.fromString(link.substring(link.indexOf('?') + 1));
    }
}
