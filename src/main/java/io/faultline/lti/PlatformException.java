package io.faultline.lti;

import java.time.Duration;

/// A request to a platform that failed.
final class PlatformException extends LtiException {
    private static final long serialVersionUID = 1;

    enum Kind {
        /// Other requests would fail too, for now.
        UNAVAILABLE,
        /// This request may succeed later.
        TEMPORARY,
        NOT_FOUND,
        /// This request fails until somebody changes something.
        PERMANENT
    }

    private final Kind kind;
    private final Duration retryAfter;
    private final boolean outOfAttempts;

    PlatformException(Kind kind, String message) {
        super(message);
        this.kind = kind;
        this.retryAfter = Duration.ZERO;
        this.outOfAttempts = false;
    }

    PlatformException(Kind kind, String message, PlatformRefusal refusal) {
        super(message);
        this.kind = kind;
        this.retryAfter = refusal.retryAfter();
        this.outOfAttempts = refusal.isOutOfAttempts();
    }

    static PlatformException of(PlatformRefusal refusal) {
        String code = refusal.details();
        if (refusal.isThrottled()) {
            return new PlatformException(Kind.UNAVAILABLE, "The platform is limiting requests" + code, refusal);
        }
        if (refusal.isOutdated()) {
            return new PlatformException(
                    Kind.TEMPORARY, "The platform has a grade with the same or a later time" + code, refusal);
        }
        if (refusal.isUnpublished()) {
            return new PlatformException(
                    Kind.TEMPORARY,
                    "The platform takes no grades until you publish the assignment there" + code,
                    refusal);
        }
        int status = refusal.status();
        return switch (status) {
            case 400, 422 -> {
                String advice = refusal.isUnexplained()
                        ? " For a grade, check that the learner is enrolled in the platform's course."
                        : "";
                yield new PlatformException(
                        Kind.PERMANENT, "The platform rejected the request" + code + advice, refusal);
            }
            case 401 ->
                new PlatformException(
                        Kind.UNAVAILABLE,
                        "The platform did not accept Faultline's access token" + code
                                + " Check that the service is turned on for the tool.");
            case 403 -> new PlatformException(Kind.PERMANENT, "The platform denied access" + code);
            case 404, 410 ->
                new PlatformException(Kind.NOT_FOUND, "The platform did not find the course or grade column" + code);
            case 408, 502, 503, 504 ->
                new PlatformException(Kind.UNAVAILABLE, "The platform is unavailable" + code, refusal);
            default -> {
                if (status >= 300 && status < 400) {
                    yield new PlatformException(
                            Kind.UNAVAILABLE, "The platform answered with a redirect, which is not followed" + code);
                }
                yield new PlatformException(
                        status >= 500 ? Kind.TEMPORARY : Kind.PERMANENT, "The platform reported an error" + code);
            }
        };
    }

    Kind kind() {
        return kind;
    }

    /// Returns how long the platform has asked Faultline to wait; zero if it has not.
    Duration retryAfter() {
        return retryAfter;
    }

    boolean isOutOfAttempts() {
        return outOfAttempts;
    }
}
