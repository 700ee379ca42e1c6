package io.faultline.journeys;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The browser that all journeys share.
final class Chromium {
    private static final List<String> NAMES =
            List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable");

    /// What is right is there at once; a busy machine may take longer.
    private static final int PATIENCE_MILLIS = 20_000;

    private static Browser browser;

    private Chromium() {}

    static synchronized Browser shared() {
        if (browser == null) {
            assumeInstalled();
            PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
            var playwright = Playwright.create(
                    new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
            browser = playwright
                    .chromium()
                    .launch(new BrowserType.LaunchOptions()
                            .setExecutablePath(path().orElseThrow())
                            .setArgs(List.of(
                                    "--no-sandbox",
                                    "--disable-gpu",
                                    // Fewer processes, collections and compilations save CPU on short-lived pages.
                                    "--in-process-gpu",
                                    "--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface",
                                    "--js-flags=--no-opt --invocation-count-for-maglev=8000 --min-semi-space-size=32",
                                    // Test servers have self-signed certificates. With Playwright's option, a
                                    // request restarts for each new connection, and can run out of restarts.
                                    "--ignore-certificate-errors",
                                    "--disable-quic",
                                    "--disable-background-networking")));
            browser.onContext(ProblemGuard::watch);
            browser.onContext(_ -> ResourceUsage.BROWSER_CONTEXT.count(""));
        }
        return browser;
    }

    /// Skips the calling test if there is no browser.
    static void assumeInstalled() {
        assumeTrue(path().isPresent(), "Chromium, Chrome or Edge is not installed.");
    }

    /// The one that `./faultline` found, else the first on the path.
    private static Optional<Path> path() {
        var named = System.getProperty("faultline.chromium");
        if (named != null) {
            return named.equals("none") ? Optional.empty() : Optional.of(Path.of(named));
        }
        var path = System.getenv("PATH").split(File.pathSeparator);
        return NAMES.stream()
                .flatMap(name -> Stream.of(path).map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
