package io.faultline;

import com.vaadin.flow.spring.annotation.EnableVaadin;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.format.OrganizationPolicyReader.PolicyFile;
import io.faultline.coordination.Deployment;
import io.faultline.database.DataFolder;
import io.faultline.database.DiskErrors;
import io.faultline.database.PostgresDatabase;
import io.faultline.database.PostgresSettings;
import io.faultline.database.RecoveringDataSource;
import io.faultline.database.ServerDatabase;
import io.faultline.database.ServerVersion;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.oidc.OidcSettings;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.upkeep.Restart;
import io.faultline.workbench.library.FixedContent;
import io.faultline.workbench.model.ModelVersion;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.function.SingletonSupplier;

/// The server: Spring finds the modules below this package. The command line starts it by [#start].
@SpringBootApplication(
        excludeName = {
            "org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration",
            "org.springframework.boot.autoconfigure.info.ProjectInfoAutoConfiguration",
            "org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration",
            "org.springframework.boot.persistence.autoconfigure.PersistenceExceptionTranslationAutoConfiguration"
        })
@EnableVaadin("io.faultline.ui")
public class Application {
    private static final Logger LOG = LoggerFactory.getLogger(Application.class);

    /// Starts the server and returns its address once it answers.
    ///
    /// @throws RuntimeException with a [io.faultline.source.ProblemException] among its causes, if the data or the
    ///     labs cannot be used
    public static String start(ServerSettings settings) {
        return start(settings, _ -> {});
    }

    /// Does the same as [#start(ServerSettings)], and lets the caller adjust the application before it runs.
    public static String start(ServerSettings settings, Consumer<SpringApplication> customizer) {
        // A wrong URL or password is reported before the slow part of the start.
        settings.postgres().ifPresent(PostgresDatabase::verify);
        if (settings.labs().isEmpty()) {
            Thread.ofPlatform().daemon().name("labs").start(() -> {
                LabLibrary shipped = LabLibrary.shipped();
                shipped.offered().forEach(shipped::lab);
            });
        }
        return settings.withPort(serve(settings, customizer)).address();
    }

    private static int serve(ServerSettings settings, Consumer<SpringApplication> customizer) {
        var limiter = new LogLimiter(settings.monitoring()::reportSuppressed);
        var application = new SpringApplication(Application.class);
        settings.monitoring().configure(application);
        application.addInitializers((GenericApplicationContext context) -> {
            if (!Boolean.getBoolean("faultline.debug")) {
                limiter.install();
            }
            if (context.getEnvironment().containsProperty("spring.datasource.url")) {
                throw ProblemException.of(Problem.at("spring.datasource.url", 0, "", "This setting is not supported.")
                        .maybe("Remove the setting, and use --data for H2 or --database for PostgreSQL."));
            }
            context.setResourceLoader(new ComponentIndex());
            // These log, so they start only now that logging is configured.
            Supplier<FixedContent> content =
                    SingletonSupplier.of(() -> FixedContent.read(settings.labs(), settings.rules()));
            var database = CompletableFuture.supplyAsync(
                    () -> openDatabase(settings, content),
                    Thread.ofPlatform().daemon().name("database")::start);
            Thread.ofPlatform()
                    .daemon()
                    .name("rules")
                    .start(() -> Advisor.shipped().warm());
            context.registerBean("dataSource", ServerDatabase.class, database::join);
            context.registerBean(Deployment.class, settings::deployment);
            settings.postgres().ifPresent(postgres -> context.registerBean(PostgresSettings.class, () -> postgres));
            settings.postgres().ifPresent(_ -> context.registerBean(FixedContent.class, content));
            context.registerBean(DataFolder.class, settings::data);
            settings.policy().ifPresent(policy -> context.registerBean(PolicyFile.class, () -> policy));
            settings.oidc().ifPresent(oidc -> context.registerBean(OidcSettings.class, () -> oidc));
            settings.https().ifPresent(https -> https.registerWith(context));
            context.registerBean(Restart.class, () -> meanwhile -> {
                int samePort = port(context);
                LOG.info("Restarting to restore a backup.");
                context.close();
                try {
                    meanwhile.run();
                } finally {
                    restart(settings.withPort(samePort), customizer);
                }
            });
        });
        customizer.accept(application);
        int port = port(application.run(settings.arguments()));
        limiter.started();
        new OutOfMemoryExit(settings.monitoring().prepareOutOfMemoryReport(), Runtime.getRuntime()::halt).install();
        return port;
    }

    private static ServerDatabase openDatabase(ServerSettings settings, Supplier<FixedContent> content) {
        if (settings.postgres().isEmpty()) {
            return RecoveringDataSource.open(settings.data()).monitored();
        }
        var version = new ServerVersion(
                ModelVersion.CURRENT, content.get().labsHash(), content.get().rulesHash(settings.policy()));
        var database =
                PostgresDatabase.open(settings.postgres().get(), settings.deployment(), version, settings.data());
        if (Files.exists(settings.data().database())) {
            LOG.warn(
                    "This server uses PostgreSQL. The H2 database in {} is not used.",
                    settings.data().path());
        }
        return database;
    }

    /// If the server does not come back, the process ends with a failure code, so that a service manager notices.
    private static void restart(ServerSettings settings, Consumer<SpringApplication> customizer) {
        try {
            serve(settings, customizer);
            LOG.info("The server has restarted.");
        } catch (RuntimeException failure) {
            System.err.println("The server could not restart after the restore: " + DiskErrors.describe(failure) + ".");
            System.exit(2);
        }
    }

    private static int port(ApplicationContext context) {
        return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }
}
