package io.faultline.oidc;

import io.faultline.Application;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.context.ContextConfiguration;

/// Runs a test in the one Spring context that has an OpenID provider.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(
        classes = Application.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "vaadin.productionMode=true",
            "spring.datasource.url=jdbc:h2:mem:oidc;DB_CLOSE_DELAY=-1",
            "faultline.proxy=127.0.0.1"
        })
@ContextConfiguration(initializers = OidcServerTest.Beans.class)
@Tag("long")
@interface OidcServerTest {

    /// Registers the settings as [Application] does, and the test's own beans.
    final class Beans implements ApplicationContextInitializer<GenericApplicationContext> {

        @Override
        public void initialize(GenericApplicationContext context) {
            var provider = new TestProvider();
            context.registerBean(TestProvider.class, () -> provider);
            context.registerBean(OidcSettings.class, () -> provider.settings());
            context.registerBean(SkippingClock.class, SkippingClock::new);
            context.registerBean(TestBrowser.SessionAccess.class, TestBrowser.SessionAccess::new);
        }
    }
}
