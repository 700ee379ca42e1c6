package io.faultline.lti;

import static io.faultline.testing.TestLtiServices.respond;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lti.grades.ScoreState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;

@Tag("database")
@Tag("long")
class ScoreRefusalTest extends ScoreTestBase {

    @ParameterizedTest
    @CsvSource({"/scores, 429", "/lineitems, 503", "/token, 403"})
    void nothingIsSentBeforeRetryAfter(String path, int code) {
        releaseBoth();
        refuse(path, code, "", "120");
        publish();
        assertThat(status().scores())
                .extracting(PlatformStatus.Score::time)
                .containsOnly(room.accounts.clock.instant().plusSeconds(120));
        lti.services.intercept(_ -> false);
        List<String> requests = lti.services.requests();
        award(bo, "5");
        publishAfter(119);
        assertThat(lti.services.requests()).isEqualTo(requests);
        publishAfter(1);
        assertThat(received()).containsExactlyInAnyOrder("3: 1", "4: 5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /scores | 422 | PENDING | {"errors":{"message":"%s"}} | This assignment is still unpublished
            /scores | 422 | FAILED  | {"errors":{"message":"%s"}} | User not found in course or is not a student
            /scores | 400 | PENDING | {"errors":{"message":"%s"}} | A before last updated timestamp of B
            /scores | 403 | PENDING | %s                          | 403 Forbidden (Rate Limit Exceeded)
            /scores | 403 | FAILED  | {"reason":"%s"}             | Invalid LTI id supplied
            /token  | 400 | PENDING | {"error_description":"%s"}  | Wrong audience
            """)
    void theReasonIsShownAndDecidesAboutARetry(String path, int code, ScoreState state, String body, String reason) {
        releaseBoth();
        refuse(path, code, body.replace("%s", reason), "");
        publish();
        assertThat(status().scores()).hasSize(2).allSatisfy(score -> {
            assertThat(score.state()).isEqualTo(state);
            assertThat(score.reason()).contains("“" + reason + "”").doesNotContain("enrolled");
        });
    }

    @Test
    void retryNowDoesNotWaitForRetryAfter() {
        releaseBoth();
        refuse("/scores", 429, "", "120");
        publish();
        lti.services.intercept(_ -> false);
        lti.courses.retryNow(classId);
        publish();
        assertThat(received()).hasSize(2);
    }

    @Test
    void reasonsAndDelaysAreBounded() {
        assertThat(parse("a\0\n".repeat(100_000), "").reason()).hasSize(300).matches("[a ]+…");
        assertThat(parse("Bad token " + "f".repeat(32), "").reason()).isEqualTo("Bad token …");
        assertThat(parse("<html>Error</html>", "").reason()).isEmpty();
        assertThat(parse("{broken", "").reason()).isEqualTo("{broken");
        assertThat(List.of("Thu, 01 Jan 1970 00:01:30 GMT", "999999999999", "-5", "soon"))
                .map(header -> parse("", header).retryAfter().toSeconds())
                .containsExactly(90L, 3_600L, 0L, 0L);
    }

    private static PlatformRefusal parse(String body, String retryAfter) {
        var headers = new HttpHeaders();
        headers.set(HttpHeaders.RETRY_AFTER, retryAfter);
        return PlatformRefusal.of(new PlatformHttp.Response(HttpStatusCode.valueOf(429), headers, body), Instant.EPOCH);
    }

    private void refuse(String path, int code, String body, String retryAfter) {
        lti.services.intercept(exchange -> {
            if (!retryAfter.isEmpty()) {
                exchange.getResponseHeaders().set(HttpHeaders.RETRY_AFTER, retryAfter);
            }
            return exchange.getRequestURI().getPath().endsWith(path) && respond(exchange, code, "text/plain", body);
        });
    }
}
