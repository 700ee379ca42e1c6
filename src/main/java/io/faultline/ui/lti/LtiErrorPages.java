package io.faultline.ui.lti;

import io.faultline.database.DatabaseUnavailableException;
import io.faultline.lti.LtiException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;

/// Shows why a launch failed, also inside the platform's frame.
@ControllerAdvice(basePackageClasses = LtiErrorPages.class)
class LtiErrorPages {

    private static final Logger LOG = LoggerFactory.getLogger(LtiErrorPages.class);

    @ExceptionHandler
    void refused(LtiException refusal, HttpServletResponse response) throws IOException {
        show(response, HttpServletResponse.SC_BAD_REQUEST, refusal.getMessage());
    }

    @ExceptionHandler(AccessDeniedException.class)
    void denied(HttpServletResponse response) throws IOException {
        show(
                response,
                HttpServletResponse.SC_FORBIDDEN,
                "Sign in to Faultline and change your one-time password first.");
    }

    @ExceptionHandler
    void failed(RuntimeException failure, HttpServletResponse response) throws IOException {
        var outage = DatabaseUnavailableException.notice(failure);
        if (outage.isPresent()) {
            show(
                    response,
                    HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                    outage.get().title() + ". " + outage.get().text());
            return;
        }
        LOG.error("Unhandled error in an LTI request", failure);
        show(
                response,
                HttpServletResponse.SC_INTERNAL_SERVER_ERROR,
                "An internal error occurred. Details are in the server log.");
    }

    private static void show(HttpServletResponse response, int status, String reason) throws IOException {
        response.setStatus(status);
        new PlainPage("Faultline could not be opened")
                .framedByAnySite()
                .error(reason)
                .paragraph("To try again, go back to your course and open the activity from there.")
                .send(response);
    }
}
