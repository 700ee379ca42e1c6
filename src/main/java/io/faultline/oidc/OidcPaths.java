package io.faultline.oidc;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.StringJoiner;

/// The addresses of the sign-in flow.
public final class OidcPaths {

    /// The route of the page that asks for a class or shows a [SignInFailure].
    public static final String PAGE = "sign-in/organization";

    /// The query parameter of [#PAGE] that names a [SignInFailure].
    public static final String FAILURE = "failure";

    static final String START = "/oidc/start";

    /// The redirect URI that administrators register with the provider. It must never change.
    static final String CALLBACK = "/oidc/callback";

    static final String CLASS_CODE = "class";
    static final String NEXT = "next";
    static final String TICKET = "ticket";

    private OidcPaths() {}

    /// Returns the link that starts a sign-in.
    ///
    /// @param classCode present, even if blank, when the visitor wants to join a class
    /// @param next the path to open afterward, instead of the page at which the visitor was asked to sign in
    public static String start(Optional<String> classCode, Optional<String> next) {
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        classCode.ifPresent(code -> query.add(CLASS_CODE + "=" + URLEncoder.encode(code, StandardCharsets.UTF_8)));
        next.ifPresent(path -> query.add(NEXT + "=" + URLEncoder.encode(path, StandardCharsets.UTF_8)));
        return START + query;
    }
}
