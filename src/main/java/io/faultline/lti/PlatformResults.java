package io.faultline.lti;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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

    PlatformResults(PlatformClient client) {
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
