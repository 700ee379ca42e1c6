/// Sign-in with an organization account by OpenID Connect. Its beans exist only if [OidcSettings] is a bean.
///
/// ```
/// /oidc/start --> provider --> /oidc/callback --+--> one account: signed in
/// (SignInStart)                (SignInCallback) +--> none or several: the UI asks, without any rights
///                                               +--> started on the Account page: linked
///                                               +--> the UI shows a SignInFailure
/// ```
///
/// Spring Security runs the authorization code flow and validates the ID token. Its authentication is never stored:
/// [OrganizationAccounts] maps the token's issuer and subject to accounts, and `Door` signs one of them in.
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "account",
            "account :: access",
            "account :: person",
            "course :: access",
            "course :: classes"
        })
package io.faultline.oidc;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
