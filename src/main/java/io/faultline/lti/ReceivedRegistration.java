package io.faultline.lti;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The values of a login or launch that must match a platform's registration. None of them identifies a person.
record ReceivedRegistration(
        @Nullable String issuer,
        @Nullable String clientId,
        @Nullable String deploymentId) {

    private static final Logger LOG = LoggerFactory.getLogger(ReceivedRegistration.class);
    private static final int MAX_VALUE_LENGTH = 120;

    /// Logs a message of [#explain], and returns the exception that shows it to the user.
    static LtiException refuse(String explanation) {
        LOG.warn("LTI launch refused: {}", explanation);
        return new LtiException(explanation);
    }

    /// Returns the reason for a refusal, followed by the values.
    String explain(String reason) {
        return reason + " Received: issuer " + quote(issuer) + ", client ID " + quote(clientId) + ", deployment ID "
                + quote(deploymentId) + ". The registered values must match exactly.";
    }

    /// Anyone can send a login, so a value must not be able to add a log line or a sentence to the page.
    private static String quote(@Nullable String value) {
        if (value == null || value.isEmpty()) {
            return "(none)";
        }
        String start = value.substring(0, Math.min(value.length(), MAX_VALUE_LENGTH));
        return '"' + start.replaceAll("[^!#-~]", "?") + (start.length() < value.length() ? "..." : "") + '"';
    }
}
