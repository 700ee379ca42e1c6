package io.faultline.ui.error;

import java.io.IOException;
import java.io.Writer;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.tomcat.ConfigurableTomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.View;

/// Replaces the error pages of Spring Boot and Tomcat. They repeat nothing of the request.
@Configuration(proxyBeanMethods = false)
class HttpErrorPages {
    private static final String HTML = "text/html;charset=UTF-8";

    /// Spring Boot renders the bean of this name.
    @Bean("error")
    View errorView() {
        return (_, _, response) -> {
            response.setContentType(HTML);
            response.getWriter().write(page(response.getStatus()));
        };
    }

    /// Tomcat refuses some addresses itself. The valve that is added last reports first.
    @Bean
    WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> tomcatErrorPage() {
        return factory -> factory.addContextCustomizers(
                context -> context.getParent().getPipeline().addValve(new PageValve()));
    }

    private static String page(int status) {
        return switch (status) {
            case 400, 414, 431 ->
                page(
                        "This address cannot be read",
                        "It is too long, or has a character that a link cannot contain. Check that it was copied whole, or enter the values on the page instead.");
            case 401, 403 -> page("You cannot open this page", "Sign in, and try again.");
            case 404, 405 -> page("Page not found", "Check that the address is complete.");
            default ->
                page(
                        "The request failed",
                        "Try again. If it fails again, report error " + status + " to your administrator.");
        };
    }

    private static String page(String title, String text) {
        return StandalonePage.of(title, "<p>" + text + "</p><a href=\"/\">Go to the start page</a>");
    }

    private static final class PageValve extends ErrorReportValve {
        @Override
        protected void report(Request request, Response response, @Nullable Throwable failure) {
            if (response.getStatus() < 400 || response.getContentWritten() > 0 || !response.setErrorReported()) {
                return;
            }
            try {
                response.setContentType(HTML);
                Writer writer = response.getReporter();
                if (writer != null) {
                    writer.write(page(response.getStatus()));
                    response.finishResponse();
                }
            } catch (IOException | IllegalStateException _) {
                // The connection is closed, so nobody can read the page.
            }
        }
    }
}
