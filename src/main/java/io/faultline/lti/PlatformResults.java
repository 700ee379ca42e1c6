package io.faultline.lti;

import io.faultline.lti.grades.QueuedScore;
import io.faultline.lti.grades.ScoreState;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/// Reads the grades that a platform has in a column, whoever entered them. All methods throw [PlatformException].
@NullMarked
@Component
final class PlatformResults {

    private static final PlatformClient.Service SERVICE =
            new PlatformClient.Service(LtiNames.RESULT_SCOPE, "application/vnd.ims.lis.v2.resultcontainer+json");

    private final PlatformClient client;
    private final ScoreQueue queue;
    private final LineItems lineItems;

    PlatformResults(PlatformClient client, ScoreQueue queue, LineItems lineItems) {
        this.queue = queue;
        this.lineItems = lineItems;
        this.client = client;
    }

    /// Returns each user's grade as a part of the maximum. Users without a grade are left out.
    Map<String, BigDecimal> findAll(Platform platform, String column) {
        return read(platform, PlatformUrls.appendPath(column, "results"));
    }

    Optional<BigDecimal> find(Platform platform, String column, String subject) {
        String url = PlatformUrls.appendQuery(PlatformUrls.appendPath(column, "results"), Map.of("user_id", subject));
        return Optional.ofNullable(read(platform, url).get(subject));
    }

    /// Marks the sent grades that somebody has since changed in the platform as kept, with one request for each column.
    void markChanged(Platform platform, CourseLink link) {
        queue.findAll(link).stream()
                .filter(score -> score.state() == ScoreState.SENT)
                .collect(Collectors.groupingBy(QueuedScore::assignment))
                .forEach((assignment, sent) -> lineItems
                        .findCurrent(link, assignment)
                        .ifPresent(column -> markChanged(sent, findAll(platform, column))));
    }

    private void markChanged(List<QueuedScore> sent, Map<String, BigDecimal> found) {
        for (QueuedScore score : sent) {
            BigDecimal result = found.get(score.subject());
            if (result != null && !score.explains(result)) {
                queue.markKept(score);
            }
        }
    }

    private Map<String, BigDecimal> read(Platform platform, String url) {
        Map<String, BigDecimal> shares = new HashMap<>();
        client.getPages(platform, SERVICE, url, page -> {
            if (!page.isArray()) {
                throw new PlatformException(
                        PlatformException.Kind.TEMPORARY, "The platform's response is not a list of grades.");
            }
            for (JsonNode result : page) {
                // A result without a maximum is a part of 1.
                BigDecimal maximum = result.path("resultMaximum")
                        .asDecimalOpt()
                        .filter(number -> number.signum() > 0)
                        .orElse(BigDecimal.ONE);
                if (result.hasNonNull("resultScore")) {
                    result.path("resultScore")
                            .asDecimalOpt()
                            .ifPresent(points -> shares.put(
                                    result.path("userId").asString(""), points.divide(maximum, MathContext.DECIMAL64)));
                }
            }
        });
        return shares;
    }
}
