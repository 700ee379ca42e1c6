package io.faultline.cli.demo;

import io.faultline.Application;
import io.faultline.ServerSettings;
import io.faultline.coordination.Deployment;
import io.faultline.database.DemoFolder;
import io.faultline.monitoring.Monitoring;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.web.context.support.StandardServletEnvironment;

/// Starts `run --demo`: a server on a temporary folder, which the package `ui.demo` fills with sample data.
public final class DemoServer {
    /// Not `localhost`, so that open pages and browser storage of a real server on the same port stay separate.
    private static final String HOST = "127.0.0.1";

    private static final Duration IDLE_TIMEOUT = Duration.ofHours(8);

    /// Turns off daily backups, `restore` and the health check that belongs to them.
    private static final Map<String, Object> NO_UPKEEP =
            Map.of("faultline.upkeep", "false", "management.endpoint.health.group.readiness.include", "readinessState");

    private DemoServer() {}

    /// Starts the server, and returns once the sample data exists.
    ///
    /// @param port 0 for any free port
    public static void run(int port) {
        var folder = DemoFolder.createIn(Path.of(System.getProperty("java.io.tmpdir")));
        // These handlers run after the application context has closed the database.
        SpringApplication.getShutdownHandlers().add(folder::delete);
        System.out.println("Starting a demo with sample data. All changes are deleted when it stops.");
        serve(folder, port, List.of());
    }

    /// @param beans additional singletons
    static void serve(DemoFolder folder, int port, List<Object> beans) {
        var monitoring = new Monitoring(Deployment.SINGLE, false, Optional.empty());
        var settings = new ServerSettings(
                folder.data(),
                Optional.empty(),
                Deployment.SINGLE,
                HOST,
                port,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                IDLE_TIMEOUT,
                Optional.empty(),
                monitoring,
                Optional.empty());
        monitoring.reportReady(Application.start(settings, application -> {
            application.setEnvironment(isolatedEnvironment(port));
            application.addInitializers(context -> {
                context.getBeanFactory().registerSingleton("demoFolder", folder);
                beans.forEach(bean -> context.getBeanFactory()
                        .registerSingleton(bean.getClass().getName(), bean));
                // Added this late, it overrides the server's arguments.
                context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("noUpkeep", NO_UPKEEP));
            });
        }));
    }

    /// Returns an environment without variables, system properties and external configuration files.
    private static ConfigurableEnvironment isolatedEnvironment(int port) {
        var environment = new StandardServletEnvironment();
        var sources = environment.getPropertySources();
        sources.remove(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        sources.remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
        // Browsers share cookies between the ports of a host.
        String sessionCookie =
                "demo-session-" + (port == 0 ? ProcessHandle.current().pid() : port);
        sources.addFirst(new MapPropertySource(
                "demo",
                Map.of(
                        "spring.config.location", "classpath:/application.yaml",
                        "server.servlet.session.cookie.name", sessionCookie,
                        // The demo replaces the password and the class name that a first start logs.
                        "logging.level.io.faultline", "warn")));
        return environment;
    }
}
