package io.faultline.ui.lti;

import static org.springframework.web.bind.annotation.RequestMethod.GET;
import static org.springframework.web.bind.annotation.RequestMethod.POST;

import io.faultline.lti.CanvasConfiguration;
import io.faultline.lti.DeepLinking;
import io.faultline.lti.LaunchState;
import io.faultline.lti.Launches;
import io.faultline.lti.LtiException;
import io.faultline.lti.PlatformUrls;
import io.faultline.lti.ToolKeys;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;

/// The URLs that are entered in a platform: login, launch, public key set and Canvas's configuration.
@Controller
class LaunchController {

    private static final List<String> LOGIN_PARAMETERS =
            List.of("iss", "client_id", "lti_deployment_id", "login_hint", "lti_message_hint");
    private static final String NEW_WINDOW = "new_window";

    private final Launches launches;
    private final DeepLinking deepLinking;
    private final ToolKeys keys;

    LaunchController(Launches launches, DeepLinking deepLinking, ToolKeys keys) {
        this.launches = launches;
        this.deepLinking = deepLinking;
        this.keys = keys;
    }

    @GetMapping(LtiRequests.KEY_SET)
    void keySet(HttpServletResponse response) throws IOException {
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        response.getOutputStream().write(keys.publicKeySet().getBytes(StandardCharsets.UTF_8));
    }

    @GetMapping(LtiRequests.CANVAS_CONFIGURATION)
    void canvasConfiguration(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var configuration = new CanvasConfiguration(
                LtiRequests.url(request, LtiRequests.LOGIN),
                LtiRequests.url(request, LtiRequests.LAUNCH),
                LtiRequests.url(request, LtiRequests.SELECT),
                LtiRequests.url(request, LtiRequests.KEY_SET));
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        response.getOutputStream().write(configuration.toJson().getBytes(StandardCharsets.UTF_8));
    }

    /// A login in a frame moves to a new window before it goes to the platform, so all its cookies are
    /// first-party ones. It cannot move later, because Moodle answers each login only once. Only deep linking
    /// stays in the frame.
    @RequestMapping(
            path = LtiRequests.LOGIN,
            method = {GET, POST})
    void login(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var parameters = new LinkedHashMap<String, String>();
        LOGIN_PARAMETERS.forEach(name ->
                Optional.ofNullable(request.getParameter(name)).ifPresent(value -> parameters.put(name, value)));
        Launches.Login login = launches.login(parameters, LtiRequests.url(request, LtiRequests.LAUNCH));
        boolean selecting = LtiRequests.parameter(request, "target_link_uri").endsWith(LtiRequests.SELECT);
        if (selecting || LtiRequests.isTopLevel(request) || request.getParameter(NEW_WINDOW) != null) {
            LtiRequests.writeSecret(response, login.state(), login.secret());
            LtiRequests.redirect(response, login.authorizationUrl());
            return;
        }
        parameters.put(NEW_WINDOW, "1");
        var page = new PlainPage("Open Faultline").framedByAnySite().paragraph("Labs open in a window of their own.");
        page.link("Open in a new window", PlatformUrls.appendQuery(LtiRequests.LOGIN, parameters))
                .attr("target", "_blank")
                .attr("rel", "noopener");
        // Canvas accepts its lti_message_hint for five minutes.
        page.paragraph("Reload this page first if you have already used the link, or if the page has been open for"
                        + " more than five minutes.")
                .send(response);
    }

    @RequestMapping(
            path = {LtiRequests.LAUNCH, LtiRequests.SELECT},
            method = {GET, POST})
    void launch(HttpServletRequest request, HttpServletResponse response) throws IOException {
        LaunchState state = LtiRequests.state(request);
        String error = LtiRequests.parameter(request, "error");
        if (!error.isEmpty()) {
            throw new LtiException(
                    "The platform refused the sign-in" + (error.matches("\\w{1,40}") ? " (" + error + ")." : "."));
        }
        String secret = LtiRequests.secret(request, state);
        var accepted = launches.accept(
                state, secret, LtiRequests.parameter(request, "id_token"), LtiRequests.isFramed(request));
        if (accepted.deepLinking()) {
            LtiRequests.clearSecret(response, state);
            DeepLinkController.pickerPage(deepLinking.picker(accepted.ticket()), accepted.ticket())
                    .send(response);
        } else {
            // Unlike this cross-site POST, the redirected GET has the session cookie, so an open session can be kept.
            LtiRequests.continueLaunch(response, state);
        }
    }
}
