package io.faultline.ui.shell;

import com.vaadin.flow.spring.SpringServlet;
import com.vaadin.flow.spring.annotation.SpringComponent;
import org.atmosphere.cpr.ApplicationConfig;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.web.servlet.ServletRegistrationBean;

/// Keeps push requests from creating HTTP sessions, and other sites from reading their responses.
@SpringComponent
final class PushSettings implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ServletRegistrationBean<?> registration
                && registration.getServlet() instanceof SpringServlet) {
            // After a restart, old pages still try to reconnect, and the cookie of such a session would replace that
            // of a page that has just been signed in again.
            registration.addInitParameter(ApplicationConfig.PROPERTY_SESSION_CREATE, "false");
            registration.addInitParameter(ApplicationConfig.DROP_ACCESS_CONTROL_ALLOW_ORIGIN_HEADER, "true");
        }
        return bean;
    }
}
