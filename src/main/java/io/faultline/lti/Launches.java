package io.faultline.lti;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.springframework.stereotype.Component;

/// The third-party initiated login of LTI 1.3, up to a verified launch. All methods throw [LtiException].
///
/// ```
/// login ─▶ platform ─▶ accept ─┬─ activity ─▶ LaunchAdmission ─ course not linked ─▶ CourseLinking
///                              └─ deep linking ─▶ DeepLinking ─ course not linked ─▶ moveToWindow ─▶ CourseLinking
/// ```
@Component
public final class Launches {

    /// A login that has begun. The browser must keep the secret in a cookie.
    public record Login(LaunchState state, String secret, String authorizationUrl) {}

    /// A verified launch. The ticket of an activity's launch is the browser's secret.
    public record Accepted(boolean deepLinking, String ticket) {}

    /// A launch that continues in another window, which must keep the secret in a cookie.
    public record Moved(LaunchState state, String secret) {}

    private final PlatformRepository platforms;
    private final IdTokenVerifier verifier;
    private final LaunchRepository launches;
    private final RandomGenerator random;

    Launches(
            PlatformRepository platforms, IdTokenVerifier verifier, LaunchRepository launches, RandomGenerator random) {
        this.platforms = platforms;
        this.verifier = verifier;
        this.launches = launches;
        this.random = random;
    }

    /// Begins a login with the parameters that the platform sent.
    public Login login(Map<String, String> parameters, String redirectUrl) {
        String loginHint = parameters.getOrDefault("login_hint", "");
        if (loginHint.isEmpty()) {
            throw new LtiException("This address works only when a learning platform opens it.");
        }
        Platform platform = findPlatform(parameters);
        String secret = LaunchState.newSecret(random);
        var state = LaunchState.of(platform.id(), secret);
        var request = new LinkedHashMap<String, String>();
        request.put("scope", "openid");
        request.put("response_type", "id_token");
        request.put("response_mode", "form_post");
        request.put("prompt", "none");
        request.put("client_id", platform.settings().clientId());
        request.put("redirect_uri", redirectUrl);
        request.put("login_hint", loginHint);
        request.put("state", state.value());
        request.put("nonce", state.nonce());
        Optional.ofNullable(parameters.get("lti_message_hint"))
                .ifPresent(hint -> request.put("lti_message_hint", hint));
        return new Login(
                state, secret, PlatformUrls.appendQuery(platform.settings().authorizationUrl(), request));
    }

    /// Verifies a launch and uses up its nonce.
    ///
    /// @param secret the content of the state's cookie; empty if the browser sent none
    /// @param framed whether the page is shown in a frame, where cookies may be blocked. Deep linking goes on
    ///     without the cookie there, because it signs nobody in and only the platform may frame its page.
    public Accepted accept(LaunchState state, String secret, String idToken, boolean framed) {
        LaunchMessage message = verifier.verify(platforms.requireEnabled(state.platformId()), idToken, state.nonce());
        boolean deepLinking = message.selection().isPresent();
        if (!state.matches(secret) && !(deepLinking && framed)) {
            throw new LtiException("The launch was not started in this browser, has already been used, or its cookie"
                    + " was blocked. Faultline needs HTTPS and cookies.");
        }
        String ticket = deepLinking ? LaunchState.newSecret(random) : secret;
        launches.insert(state.nonce(), ticket, message);
        return new Accepted(deepLinking, ticket);
    }

    /// Lets a deep linking launch continue in a window of its own as well, where the instructor links the course.
    public Moved moveToWindow(String ticket) {
        LaunchMessage message = launches.require(ticket);
        if (message.selection().isEmpty()) {
            throw new LtiException("This launch does not select content.");
        }
        String secret = LaunchState.newSecret(random);
        var state = LaunchState.of(message.course().platformId(), secret);
        launches.insert(
                state.nonce(),
                secret,
                new LaunchMessage(message.course(), message.user(), Optional.empty(), "", Optional.empty()));
        return new Moved(state, secret);
    }

    private Platform findPlatform(Map<String, String> parameters) {
        String issuer = parameters.getOrDefault("iss", "");
        String clientId = parameters.getOrDefault("client_id", "");
        var received = new ReceivedRegistration(issuer, clientId, parameters.get("lti_deployment_id"));
        List<Platform> matching = platforms.findAll().stream()
                .filter(platform -> platform.settings().issuer().equals(issuer))
                .filter(platform ->
                        clientId.isEmpty() || platform.settings().clientId().equals(clientId))
                .toList();
        if (matching.isEmpty()) {
            throw ReceivedRegistration.refuse(received.explain("This learning platform is not registered in Faultline."
                    + " The administrator can register its issuer and client ID under Teach > Learning platforms."));
        }
        if (matching.size() > 1) {
            throw ReceivedRegistration.refuse(
                    received.explain("The platform sent no client ID, and its issuer is registered more than once."));
        }
        return platforms.requireEnabled(matching.getFirst().id());
    }
}
