package io.faultline.lti;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// What a platform's error response says.
///
/// @param reason the platform's explanation as one line of plain text; empty if it gave none
/// @param retryAfter from zero, if the platform asked for no delay, to one hour
record PlatformRefusal(int status, String reason, Duration retryAfter) {

    private static final int MAX_REASON_LENGTH = 300;
    private static final long MAX_DELAY_SECONDS = 3_600;
    private static final List<String> REASON_POINTERS = List.of(
            "/errors/message", "/errors/0/message", "/error_description", "/message", "/detail", "/reason", "/error");

    /// A platform may repeat the token that it refuses, which instructors must not see.
    private static final Pattern TOKEN = Pattern.compile("[\\w.-]{32,}");

    static PlatformRefusal of(PlatformHttp.Response response, Instant now) {
        String header = Objects.requireNonNullElse(response.headers().getFirst(HttpHeaders.RETRY_AFTER), "");
        return new PlatformRefusal(
                response.status().value(),
                forDisplay(findReason(response.body().strip())),
                Duration.ofSeconds(Math.clamp(parseSeconds(header.strip(), now), 0, MAX_DELAY_SECONDS)));
    }

    /// Some versions of Canvas answer "403 Forbidden (Rate Limit Exceeded)" instead of 429.
    boolean isThrottled() {
        return status == 429 || (status == 403 && (retryAfter.isPositive() || mentions("rate limit exceeded")));
    }

    /// Returns whether the platform has a later score. Moodle answers 409, and Canvas 400.
    boolean isOutdated() {
        return status == 409 || (status == 400 && mentions("before last updated timestamp"));
    }

    /// Returns whether Canvas allows the learner no further submission.
    boolean isOutOfAttempts() {
        return status == 422 && mentions("allowed attempts");
    }

    /// Returns whether Canvas refuses grades until the assignment is published.
    boolean isUnpublished() {
        return status == 422 && mentions("unpublished");
    }

    /// Returns whether the reason leaves the cause open, as Moodle's does for a learner who is not enrolled.
    boolean isUnexplained() {
        return reason.isEmpty() || mentions("incorrect score received");
    }

    /// Returns the end of a sentence about the refusal, with the status and the reason.
    String details() {
        return " (HTTP " + status + ")" + (reason.isEmpty() ? "." : ": “" + reason + "”.");
    }

    private boolean mentions(String phrase) {
        return reason.toLowerCase(Locale.ROOT).contains(phrase);
    }

    private static String findReason(String body) {
        if (body.startsWith("<")) {
            return ""; // The start of an HTML page explains nothing.
        }
        if (!body.startsWith("{") && !body.startsWith("[")) {
            return body;
        }
        try {
            JsonNode json = PlatformJson.MAPPER.readTree(body);
            return REASON_POINTERS.stream()
                    .map(pointer -> PlatformJson.text(json.at(pointer)))
                    .filter(text -> !text.isBlank())
                    .findFirst()
                    .orElse(json.isEmpty() ? "" : body);
        } catch (JacksonException malformed) {
            return body;
        }
    }

    private static String forDisplay(String text) {
        String line = PlatformJson.shorten(TOKEN.matcher(text).replaceAll("…"), 2 * MAX_REASON_LENGTH);
        return line.length() > MAX_REASON_LENGTH ? PlatformJson.shorten(line, MAX_REASON_LENGTH - 1) + "…" : line;
    }

    /// Parses a `Retry-After` value, which is a number of seconds or a date; 0 if it is neither.
    private static long parseSeconds(String value, Instant now) {
        if (value.matches("[0-9]{1,18}")) {
            return Long.parseLong(value);
        }
        try {
            return ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME)
                            .toEpochSecond()
                    - now.getEpochSecond();
        } catch (DateTimeParseException malformed) {
            return 0;
        }
    }
}
