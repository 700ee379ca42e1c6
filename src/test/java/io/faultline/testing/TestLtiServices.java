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
    private static final Pattern COLUMN_PATH = Pattern.compile("/lineitems/(\\d+)/lineitem(|/scores|/results)");
    private static final String UNPUBLISHED = """
            {"errors":{"type":"unprocessable_entity","message":"This assignment is still unpublished"}}""";

    /// A member of the course, whose status is `Active`, `Inactive` or `Deleted`.
    public record User(String id, String name, String role, String status) {}

    /// A score that was accepted. The points are empty if it cleared the grade.
    public record Score(
            String userId, String column, Optional<BigDecimal> points, int maximum, Instant timestamp, JsonNode json) {}

    private final String url;
    private final InstantSource clock;
    private final Supplier<String> toolKeySet;
    private final Map<String, User> users = new LinkedHashMap<>();
    private final TestLtiGradebook gradebook = new TestLtiGradebook();
    private final List<String> gradeScopes =
            new ArrayList<>(List.of("lineitem", "lineitem.readonly", "result.readonly", "score"));
    private final Map<String, String> tokenScopes = new HashMap<>();
    private final Map<String, Instant> gradeTimes = new HashMap<>();
    private final List<Score> scores = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();
    private Interceptor interceptor = _ -> false;
    private int pageSize = 2;
    private int lastId;
    private int allowedAttempts = Integer.MAX_VALUE;
    private boolean published = true;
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

    public TestLtiGradebook gradebook() {
        return gradebook;
    }

    /// Withdraws a scope of the grade service, such as `result.readonly`, from later launches and requests.
    public synchronized void removeScope(String scope) {
        gradeScopes.remove(scope);
    }

    /// While the assignments are not published, scores are refused as Canvas does.
    public synchronized void setPublished(boolean published) {
        this.published = published;
    }

    /// Returns all accepted scores in their order.
    public synchronized List<Score> scores() {
        return List.copyOf(scores);
    }

    public synchronized List<String> columnLabels() {
        return gradebook.columns().stream().map(TestLtiGradebook.Column::label).toList();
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
        gradebook.columns().forEach(gradebook::remove);
    }

    /// Marks a grade as edited now, as when a teacher changes it in the platform.
    public synchronized void touchGrade(String userId, String column) {
        gradebook.columns().stream()
                .filter(known -> known.label().equals(column))
                .forEach(known -> gradeTimes.put(known.number() + "/" + userId, clock.instant()));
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
        gradebook.clearGrades();
    }

    synchronized String addColumn(Map<?, ?> lineItem, boolean ofActivity) {
        return urlOf(gradebook.add(++lastId, lineItem, ofActivity));
    }

    private String urlOf(TestLtiGradebook.Column column) {
        return url + "/lineitems/" + column.number() + "/lineitem?type_id=1";
    }

    private Map<String, Object> describe(TestLtiGradebook.Column column) {
        return Map.of(
                "id", urlOf(column),
                "label", column.label(),
                "resourceId", column.resourceId(),
                "scoreMaximum", column.maximum(),
                "resourceLinkId", column.ofActivity() ? String.valueOf(column.number()) : "");
    }

    synchronized Map<String, Object> claims(String lineItemUrl) {
        var grades = new HashMap<String, Object>();
        grades.put(
                "scope",
                gradeScopes.stream().map(scope -> AGS + "scope/" + scope).toList());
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
        Matcher columnPath = COLUMN_PATH.matcher(path);
        if (path.equals("/token")) {
            issueToken(exchange, TestLtiPlatform.parameters(body));
        } else if (path.equals("/members") && hasScope(exchange, NRPS + "scope/contextmembership.readonly")) {
            listMembers(exchange, Integer.parseInt(query.getOrDefault("from", "0")), contextId);
        } else if (path.equals("/lineitems")
                && (hasGradeScope(exchange, "lineitem")
                        || (body.isEmpty() && hasGradeScope(exchange, "lineitem.readonly")))) {
            Object result = body.isEmpty()
                    ? gradebook.columns().stream().map(this::describe).toList()
                    : Map.of("id", addColumn(JsonMapper.shared().readValue(body, Map.class), false));
            respond(
                    exchange,
                    body.isEmpty() ? 200 : 201,
                    JSON,
                    JsonMapper.shared().writeValueAsString(result));
        } else if (columnPath.matches() && query.containsKey("type_id")) {
            Optional<TestLtiGradebook.Column> column = gradebook.find(Integer.parseInt(columnPath.group(1)));
            if (column.isEmpty()) {
                respond(exchange, 404, JSON, "");
            } else {
                handleColumn(exchange, column.get(), columnPath.group(2), query, body);
            }
        } else {
            respond(exchange, 401, JSON, "");
        }
    }

    private void handleColumn(
            HttpExchange exchange, TestLtiGradebook.Column column, String part, Map<String, String> query, String body)
            throws IOException {
        String scope = Map.of("/scores", "score", "/results", "result.readonly").getOrDefault(part, "lineitem");
        String request = hasGradeScope(exchange, scope) ? exchange.getRequestMethod() + part : "";
        JsonMapper json = JsonMapper.shared();
        switch (request) {
            case "GET" -> respond(exchange, 200, JSON, json.writeValueAsString(describe(column)));
            case "PUT" -> {
                assertThat(json.readTree(body).path("label").asString()).isEqualTo(column.label());
                gradebook.setMaximum(
                        column, json.readTree(body).path("scoreMaximum").decimalValue());
                respond(exchange, 200, JSON, body);
            }
            case "DELETE" -> {
                assertThat(column.ofActivity()).isFalse();
                gradebook.remove(column);
                respond(exchange, 204, JSON, "");
            }
            case "GET/results" ->
                respond(
                        exchange,
                        200,
                        JSON,
                        json.writeValueAsString(gradebook.results(column, Optional.ofNullable(query.get("user_id")))));
            case "POST/scores" -> {
                boolean typed = "application/vnd.ims.lis.v1.score+json"
                        .equals(exchange.getRequestHeaders().getFirst("Content-Type"));
                int status = !published ? 422 : typed ? store(column, json.readTree(body)) : 400;
                respond(exchange, status, JSON, !published ? UNPUBLISHED : status == 422 ? NO_ATTEMPTS_LEFT : "");
            }
            default -> respond(exchange, 401, JSON, "");
        }
    }

    private boolean hasGradeScope(HttpExchange exchange, String scope) {
        return gradeScopes.contains(scope) && hasScope(exchange, AGS + "scope/" + scope);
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

    private int store(TestLtiGradebook.Column column, JsonNode score) {
        int columnId = column.number();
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
        gradebook.store(column, userId, score);
        scores.add(new Score(
                userId, column.label(), points, score.path("scoreMaximum").asInt(), timestamp, score));
        return 200;
    }
}
