package io.faultline.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The token endpoint, the roster and the gradebook of a [TestLtiPlatform].
public final class TestLtiServices {

    private static final String AGS = "https://purl.imsglobal.org/spec/lti-ags/";
    private static final String NRPS = "https://purl.imsglobal.org/spec/lti-nrps/";
    private static final String JSON = "application/json";
    private static final String NO_ATTEMPTS_LEFT = """
            {"errors":{"message":"The maximum number of allowed attempts has been reached for this submission"}}""";
    private static final Pattern SCORES_PATH = Pattern.compile("/lineitems/(\\d+)/lineitem/scores");

    /// A member of the course, whose status is `Active`, `Inactive` or `Deleted`.
    public record User(String id, String name, String role, String status) {}

    /// A score that was accepted. The points are empty if it cleared the grade.
    public record Score(
            String userId, String column, Optional<BigDecimal> points, int maximum, Instant timestamp, JsonNode json) {}

    private record Column(String id, String label, String resourceId) {}

    private final String url;
    private final InstantSource clock;
    private final Supplier<String> toolKeySet;
    private final Map<String, User> users = new LinkedHashMap<>();
    private final Map<Integer, Column> columns = new LinkedHashMap<>();
    private final Map<String, String> tokenScopes = new HashMap<>();
    private final Map<String, Instant> gradeTimes = new HashMap<>();
    private final List<Score> scores = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();
    private Interceptor interceptor = _ -> false;
    private int pageSize = 2;
    private int lastId;
    private int allowedAttempts = Integer.MAX_VALUE;
    private String tokenAudience;

    /// Sees each request to a service first.
    public interface Interceptor {

        /// Returns whether it has answered the request.
        boolean intercept(HttpExchange exchange) throws IOException;
    }

    TestLtiServices(String url, InstantSource clock, Supplier<String> toolKeySet) {
        this.url = url;
        this.tokenAudience = url + "/token";
        this.clock = clock;
        this.toolKeySet = toolKeySet;
    }

    /// Returns the points that a user has in the column with this label.
    public synchronized Optional<BigDecimal> score(String userId, String column) {
        return scores.reversed().stream()
                .filter(score -> score.userId().equals(userId) && score.column().equals(column))
                .findFirst()
                .flatMap(Score::points);
    }

    /// Returns all accepted scores in their order.
    public synchronized List<Score> scores() {
        return List.copyOf(scores);
    }

    public synchronized List<String> columnLabels() {
        return columns.values().stream().map(Column::label).toList();
    }

    /// Returns the paths of all requests to the services.
    public synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    public synchronized void put(User user) {
        users.put(user.id(), user);
    }

    public synchronized void removeUser(String id) {
        users.remove(id);
    }

    public synchronized void removeColumns() {
        columns.clear();
    }

    /// Marks a grade as edited now, as when a teacher changes it in the platform.
    public synchronized void touchGrade(String userId, String column) {
        columns.forEach((id, known) -> {
            if (known.label().equals(column)) {
                gradeTimes.put(id + "/" + userId, clock.instant());
            }
        });
    }

    public synchronized void setTokenAudience(String tokenAudience) {
        this.tokenAudience = tokenAudience;
    }

    /// Limits each user's submissions, as an assignment in Canvas can.
    public synchronized void setAllowedAttempts(int allowedAttempts) {
        this.allowedAttempts = allowedAttempts;
    }

    /// Returns the submission times that Canvas would have recorded for a user.
    public synchronized List<Instant> submissions(String userId) {
        return scores.stream()
                .filter(score -> score.userId().equals(userId) && isNewSubmission(score.json()))
                .map(score -> Instant.parse(score.json()
                        .at("/submission/submittedAt")
                        .asString(score.timestamp().toString())))
                .toList();
    }

    private static boolean isNewSubmission(JsonNode score) {
        return score.path("https://canvas.instructure.com/lti/submission")
                .path("new_submission")
                .asBoolean(true);
    }

    public synchronized void revokeTokens() {
        tokenScopes.clear();
    }

    /// Sets the number of members on a page of the roster; the default is 2.
    public synchronized void setPageSize(int pageSize) {
        this.pageSize = pageSize;
    }

    public synchronized void intercept(Interceptor interceptor) {
        this.interceptor = interceptor;
    }

    /// Sends a response, and returns true for an [Interceptor].
    public static boolean respond(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        return true;
    }

    synchronized User user(String id) {
        return Objects.requireNonNull(users.get(id), "The course has no user " + id);
    }

    synchronized void clearScores() {
        scores.clear();
        gradeTimes.clear();
    }

    synchronized String addColumn(Map<?, ?> lineItem) {
        String id = url + "/lineitems/" + ++lastId + "/lineitem?type_id=1";
        columns.put(
                lastId,
                new Column(id, String.valueOf(lineItem.get("label")), String.valueOf(lineItem.get("resourceId"))));
        return id;
    }

    Map<String, Object> claims(String lineItemUrl) {
        var grades = new HashMap<String, Object>();
        grades.put("scope", List.of(AGS + "scope/lineitem", AGS + "scope/lineitem.readonly", AGS + "scope/score"));
        grades.put("lineitems", url + "/lineitems?type_id=1");
        if (!lineItemUrl.isEmpty()) {
            grades.put("lineitem", lineItemUrl);
        }
        return Map.of(
                AGS + "claim/endpoint",
                grades,
                NRPS + "claim/namesroleservice",
                Map.of("context_memberships_url", url + "/members"));
    }

    /// Checks the signature, issuer and audience of a token from the tool.
    JWTClaimsSet verify(String token, String audience) {
        try {
            var processor = new DefaultJWTProcessor<SecurityContext>();
            var keys = new ImmutableJWKSet<SecurityContext>(JWKSet.parse(toolKeySet.get()));
            processor.setJWSKeySelector(new JWSVerificationKeySelector<>(JWSAlgorithm.RS256, keys));
            processor.setJWTClaimsSetVerifier((claims, _) -> {
                assertThat(claims.getIssuer()).isEqualTo(TestLtiPlatform.CLIENT_ID);
                assertThat(claims.getAudience()).containsExactly(audience);
                assertThat(claims.getExpirationTime()).isAfter(claims.getIssueTime());
            });
            return processor.process(token, null);
        } catch (ParseException | BadJOSEException | JOSEException invalid) {
            throw new AssertionError("The tool's token is not valid.", invalid);
        }
    }

    synchronized void handle(HttpExchange exchange, Map<String, String> query, String body, String contextId)
            throws IOException {
        String path = exchange.getRequestURI().getPath();
        requests.add(path);
        assertThat(exchange.getRequestHeaders().getFirst("User-Agent")).startsWith("Faultline/");
        if (interceptor.intercept(exchange)) {
            return;
        }
        Matcher scoresPath = SCORES_PATH.matcher(path);
        if (path.equals("/token")) {
            issueToken(exchange, TestLtiPlatform.parameters(body));
        } else if (path.equals("/members") && hasScope(exchange, NRPS + "scope/contextmembership.readonly")) {
            listMembers(exchange, Integer.parseInt(query.getOrDefault("from", "0")), contextId);
        } else if (path.equals("/lineitems") && hasScope(exchange, AGS + "scope/lineitem")) {
            Object result = body.isEmpty()
                    ? columns.values()
                    : Map.of("id", addColumn(JsonMapper.shared().readValue(body, Map.class)));
            respond(
                    exchange,
                    body.isEmpty() ? 200 : 201,
                    JSON,
                    JsonMapper.shared().writeValueAsString(result));
        } else if (exchange.getRequestMethod().equals("DELETE") && hasScope(exchange, AGS + "scope/lineitem")) {
            boolean removed = columns.values().removeIf(column -> column.id().equals(url + exchange.getRequestURI()));
            respond(exchange, removed ? 204 : 404, JSON, "");
        } else if (scoresPath.matches() && query.containsKey("type_id") && hasScope(exchange, AGS + "scope/score")) {
            boolean typed = "application/vnd.ims.lis.v1.score+json"
                    .equals(exchange.getRequestHeaders().getFirst("Content-Type"));
            int status = typed
                    ? store(
                            Integer.parseInt(scoresPath.group(1)),
                            JsonMapper.shared().readTree(body))
                    : 400;
            respond(exchange, status, JSON, status == 422 ? NO_ATTEMPTS_LEFT : "");
        } else {
            respond(exchange, 401, JSON, "");
        }
    }

    private void issueToken(HttpExchange exchange, Map<String, String> form) throws IOException {
        assertThat(form)
                .containsEntry("grant_type", "client_credentials")
                .containsEntry("client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer");
        assertThat(verify(form.getOrDefault("client_assertion", ""), tokenAudience)
                        .getSubject())
                .isEqualTo(TestLtiPlatform.CLIENT_ID);
        String token = "token-" + ++lastId;
        tokenScopes.put("Bearer " + token, form.getOrDefault("scope", ""));
        // The wrong media type is Moodle's.
        respond(
                exchange,
                200,
                "text/html; charset=utf-8",
                "{\"access_token\":\"" + token + "\",\"token_type\":\"Bearer\",\"expires_in\":3600}");
    }

    private boolean hasScope(HttpExchange exchange, String scope) {
        return scope.equals(tokenScopes.get(exchange.getRequestHeaders().getFirst("Authorization")));
    }

    private void listMembers(HttpExchange exchange, int from, String contextId) throws IOException {
        List<Map<String, Object>> members = users.values().stream()
                .skip(from)
                .limit(pageSize)
                .map(user -> Map.<String, Object>of(
                        "user_id",
                        user.id(),
                        "name",
                        user.name(),
                        "roles",
                        List.of(user.role()),
                        "status",
                        user.status()))
                .toList();
        if (from + pageSize < users.size()) {
            exchange.getResponseHeaders()
                    .add("Link", "<" + url + "/members?from=" + (from + pageSize) + ">; rel=\"next\"");
        }
        respond(
                exchange,
                200,
                JSON,
                JsonMapper.shared().writeValueAsString(Map.of("context", Map.of("id", contextId), "members", members)));
    }

    private int store(int columnId, JsonNode score) {
        Column column = columns.get(columnId);
        if (column == null) {
            return 404;
        }
        String userId = score.path("userId").asString();
        if (!users.containsKey(userId) || !score.has("activityProgress")) {
            return 400;
        }
        Instant timestamp =
                OffsetDateTime.parse(score.path("timestamp").asString()).toInstant();
        if (gradeTimes.getOrDefault(columnId + "/" + userId, Instant.EPOCH).getEpochSecond()
                >= timestamp.getEpochSecond()) {
            return 409;
        }
        if (isNewSubmission(score) && submissions(userId).size() >= allowedAttempts) {
            return 422;
        }
        gradeTimes.put(columnId + "/" + userId, timestamp);
        Optional<BigDecimal> points = score.has("scoreGiven")
                        && score.path("gradingProgress").asString().equals("FullyGraded")
                ? Optional.of(score.path("scoreGiven").decimalValue())
                : Optional.empty();
        scores.add(new Score(
                userId, column.label(), points, score.path("scoreMaximum").asInt(), timestamp, score));
        return 200;
    }
}
