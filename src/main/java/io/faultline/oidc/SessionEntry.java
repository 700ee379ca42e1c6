package io.faultline.oidc;

import io.faultline.account.Admission;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;

/// Finishes a sign-in in the same way as the local forms do. The UI implements it.
public interface SessionEntry {

    /// Signs a person in, moves a guest's work to their account, and returns the path to open.
    ///
    /// @param next takes precedence over the page at which the visitor was asked to sign in
    String enter(Admission admission, Optional<String> next, HttpServletRequest request, HttpServletResponse response);
}
