package io.faultline.oidc;

import io.faultline.account.person.ExternalIdentity;
import java.net.InetAddress;
import java.net.URI;

/// The OpenID provider, and this server's registration with it.
///
/// @param issuer exactly as in the provider's tokens
/// @param label the text of the sign-in button
public record OidcSettings(
        String issuer, String clientId, String clientSecret, String label, InstructorRule instructors) {

    public static final int MAX_ISSUER_LENGTH = ExternalIdentity.MAX_ISSUER_LENGTH;

    /// Returns whether the client secret and tokens may be sent to an address: by HTTPS, or by HTTP on loopback.
    public static boolean isSecure(URI address) {
        return address.getHost() != null
                && ("https".equals(address.getScheme())
                        || ("http".equals(address.getScheme()) && isLoopback(address.getHost())));
    }

    private static boolean isLoopback(String host) {
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }

    /// Omits the secret.
    @Override
    public String toString() {
        return "OidcSettings[issuer=" + issuer + ", clientId=" + clientId + "]";
    }
}
