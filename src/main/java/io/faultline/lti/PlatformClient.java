package io.faultline.lti;

import io.faultline.lti.PlatformException.Kind;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Calls the services of a platform with an access token. All methods throw [PlatformException].
@Component
final class PlatformClient {

    static final int MAX_PAGES = 200;

    private static final Duration MAX_PAGING_TIME = Duration.ofMinutes(2);

    static final Service SCORES = new Service(LtiNames.SCORE_SCOPE, "application/vnd.ims.lis.v1.score+json");

    /// One link of a `Link` header (RFC 8288): its target and its parameters.
    private static final Pattern LINK = Pattern.compile("<([^<>]*+)>([^<]*+)");

    private static final Pattern RELATION =
            Pattern.compile(";\\s*+rel\\s*+=\\s*+(?:\"([^\"]*+)\"|([^\\s;,]++))", Pattern.CASE_INSENSITIVE);

    /// The scope that a request needs, and the media type of its content.
    record Service(String scope, String mediaType) {}

    private final PlatformHttp http;
    private final AccessTokens tokens;
    private final InstantSource clock;

    PlatformClient(PlatformHttp http, AccessTokens tokens, InstantSource clock) {
        this.http = http;
        this.tokens = tokens;
        this.clock = clock;
    }

    /// Reads a list page by page, following the `next` links.
    void getPages(Platform platform, Service service, String firstUrl, Consumer<JsonNode> pages) {
        Instant deadline = clock.instant().plus(MAX_PAGING_TIME);
        var visited = new HashSet<String>();
        Optional<String> next = Optional.of(firstUrl);
        while (next.isPresent()) {
            String url = next.get();
            if (!visited.add(url) || visited.size() > MAX_PAGES) {
                throw new PlatformException(
                        Kind.PERMANENT, "The platform's list repeats a page or has more than " + MAX_PAGES + " pages.");
            }
            if (clock.instant().isAfter(deadline)) {
                throw new PlatformException(
                        Kind.UNAVAILABLE, "The platform took more than 2 minutes to send the list.");
            }
            var response = send(platform, service, HttpMethod.GET, url, "", () -> {});
            pages.accept(parse(response.body()));
            next = nextLink(response.headers()).map(target -> resolve(url, target));
        }
    }

    /// Returns the body of the response.
    ///
    /// @param precondition runs immediately before each request, and throws to prevent it
    String post(Platform platform, Service service, String url, Map<String, ?> content, Runnable precondition) {
        String body = PlatformJson.MAPPER.writeValueAsString(content);
        return send(platform, service, HttpMethod.POST, url, body, precondition).body();
    }

    JsonNode get(Platform platform, Service service, String url) {
        return parse(send(platform, service, HttpMethod.GET, url, "", () -> {}).body());
    }

    void put(Platform platform, Service service, String url, JsonNode content) {
        send(platform, service, HttpMethod.PUT, url, content.toString(), () -> {});
    }

    void delete(Platform platform, Service service, String url) {
        send(platform, service, HttpMethod.DELETE, url, "", () -> {});
    }

    static JsonNode parse(String body) {
        try {
            return PlatformJson.MAPPER.readTree(body);
        } catch (JacksonException malformed) {
            throw new PlatformException(Kind.TEMPORARY, "The platform's response is not valid JSON.");
        }
    }

    static void requireOwnUrl(Platform platform, String url) {
        String origin = PlatformUrls.originOf(url)
                .orElseThrow(() ->
                        new PlatformException(Kind.PERMANENT, "The platform named a service URL that is not https."));
        if (!platform.settings().origins().contains(origin)) {
            throw new PlatformException(
                    Kind.PERMANENT,
                    "The platform named a service at " + PlatformJson.shorten(origin, 300) + ", which is not in its"
                            + " registration. If that site belongs to the platform, the administrator can add it.");
        }
    }

    private PlatformHttp.Response send(
            Platform platform, Service service, HttpMethod method, String url, String body, Runnable precondition) {
        requireOwnUrl(platform, url);
        Function<String, PlatformHttp.Response> request = token -> {
            precondition.run();
            return http.send(
                    method,
                    url,
                    headers -> {
                        headers.setBearerAuth(token);
                        headers.set(
                                body.isEmpty() ? HttpHeaders.ACCEPT : HttpHeaders.CONTENT_TYPE, service.mediaType());
                    },
                    body);
        };
        var response = request.apply(tokens.get(platform, service.scope()));
        if (response.status().value() == 401) {
            response = request.apply(tokens.renew(platform, service.scope()));
        }
        if (!response.status().is2xxSuccessful()) {
            throw PlatformException.of(PlatformRefusal.of(response, clock.instant()));
        }
        return response;
    }

    static Optional<String> nextLink(HttpHeaders headers) {
        return LINK.matcher(String.join(",", headers.getOrEmpty(HttpHeaders.LINK)))
                .results()
                .filter(link -> isNext(link.group(2)))
                .map(link -> link.group(1).strip())
                .findFirst();
    }

    private static boolean isNext(String parameters) {
        Matcher relation = RELATION.matcher(parameters);
        return relation.find()
                && Stream.of(Objects.requireNonNullElse(relation.group(1), relation.group(2))
                                .split("\\s+", -1))
                        .anyMatch("next"::equalsIgnoreCase);
    }

    private static String resolve(String base, String target) {
        try {
            // URI.resolve drops the last path segment if the target is only a query.
            return target.startsWith("?")
                    ? base.replaceFirst("\\?.*", "") + target
                    : URI.create(base).resolve(target).toString();
        } catch (IllegalArgumentException malformed) {
            throw new PlatformException(Kind.PERMANENT, "The platform's link to the next page is not a valid URL.");
        }
    }
}
