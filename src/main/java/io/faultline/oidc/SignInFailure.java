package io.faultline.oidc;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// Why a sign-in did not finish. The page shows only these texts, never those of the provider.
public enum SignInFailure {
    UNAVAILABLE(
            "Organization sign-in is unavailable",
            "This server cannot use your organization’s sign-in service at the moment. Try again in a minute. "
                    + "If the problem continues, contact the server administrator."),
    EXPIRED(
            "The sign-in has expired",
            "It took too long, was already used, or was started in another browser or tab, or on a server that is "
                    + "no longer available."),
    DENIED(
            "The sign-in was not completed",
            "You canceled it, or your organization has not given you access to Faultline."),
    REJECTED(
            "The sign-in could not be verified",
            "The response of your organization’s sign-in service was not accepted. If the problem continues, "
                    + "ask the server administrator to check the server log."),
    ALREADY_LINKED(
            "The accounts were not linked",
            "This organization account already has another Faultline account in this class or as an instructor, "
                    + "or your account is already linked to another organization account.");

    private final String title;
    private final String text;

    SignInFailure(String title, String text) {
        this.title = title;
        this.text = text;
    }

    /// Returns the failure that the value of [OidcPaths#FAILURE] names.
    public static Optional<SignInFailure> named(String parameter) {
        return Arrays.stream(values())
                .filter(failure -> failure.name().equalsIgnoreCase(parameter))
                .findFirst();
    }

    public String title() {
        return title;
    }

    public String text() {
        return text;
    }

    String path() {
        return "/" + OidcPaths.PAGE + "?" + OidcPaths.FAILURE + "=" + name().toLowerCase(Locale.ROOT);
    }
}
