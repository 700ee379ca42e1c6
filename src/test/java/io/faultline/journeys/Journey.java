package io.faultline.journeys;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.ScreenshotAnimations;
import io.faultline.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// A way through the application in a real Chromium, against the packaged server. Journeys share one server and one
/// browser; each has a visitor of its own ([#page]), and [#anotherVisitor] lets a second one in.
///
/// A failed journey leaves `target/journeys/NAME.png` behind. [ProblemGuard] fails a journey on any notification or
/// error that it has not declared.
@Tag("browser")
@ExtendWith({PictureOfFailure.class, ProblemGuard.class})
public abstract class Journey {

    private static FaultlineServer server;

    protected Page page;
    private BrowserContext visitor;

    protected Journey() {
        Chromium.assumeInstalled();
    }

    @BeforeEach
    final void openBrowser() {
        visitor = Chromium.shared().newContext(desk());
        page = visitor.newPage();
    }

    @AfterEach
    final void closeBrowser() {
        try {
            visitor.browser().contexts().forEach(ProblemGuard::collect);
        } finally {
            visitor.browser().contexts().forEach(BrowserContext::close);
        }
    }

    /// The server that all journeys share; one that must be killed is started by [FaultlineServer#on].
    protected static synchronized FaultlineServer server() {
        if (server == null) {
            try {
                server = FaultlineServer.on(Files.createTempDirectory("faultline-journeys"));
            } catch (IOException full) {
                throw new java.io.UncheckedIOException(full);
            }
        }
        return server;
    }

    /// Goes to a path of the shared server, such as `/advisor`.
    protected void open(String path) {
        page.navigate(server().url() + path);
    }

    /// A second person, with cookies of their own.
    protected static Page anotherVisitor() {
        return Chromium.shared().newContext(desk()).newPage();
    }

    /// Returns a visitor with the cookies and local storage that [BrowserContext#storageState()] has saved.
    protected static Page returningVisitor(String storageState) {
        return Chromium.shared()
                .newContext(desk().setStorageState(storageState))
                .newPage();
    }

    /// One whose browser speaks another language, such as `de-DE`.
    protected Page visitorFrom(String place) {
        return Chromium.shared().newContext(desk().setLocale(place)).newPage();
    }

    /// Keeps a picture of the page, light and dark, where `-Dfaultline.screens=DIR` asks for it.
    protected void picture(String name) {
        picture(name, page);
    }

    /// The same of what somebody else sees.
    protected static void picture(String name, Page page) {
        var folder = System.getProperty("faultline.screens");
        if (folder == null) {
            return;
        }
        for (ColorScheme light : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(light));
            page.screenshot(new Page.ScreenshotOptions()
                    .setAnimations(ScreenshotAnimations.DISABLED)
                    .setPath(Path.of(folder, name + "-" + light.name().toLowerCase(Locale.ROOT) + ".png")));
        }
    }

    /// Animations are drawn without a GPU, so a normal run has them only where a test turns them on.
    private static Browser.NewContextOptions desk() {
        return new Browser.NewContextOptions()
                .setViewportSize(1440, 900)
                .setReducedMotion(Sweep.of(ReducedMotion.REDUCE, ReducedMotion.NO_PREFERENCE));
    }
}
