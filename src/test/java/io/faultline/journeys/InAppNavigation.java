package io.faultline.journeys;

import com.microsoft.playwright.Page;
import org.jspecify.annotations.NullMarked;

/// Goes to another route as a link of the application does, which is much faster than loading the page.
@NullMarked
final class InAppNavigation {
    private static final String IDLE = """
            () => {
              const clients = Object.values(window.Vaadin?.Flow?.clients ?? {});
              return document.querySelector('main') !== null && clients.every(client => !client.isActive());
            }""";
    private static final String GO = """
            address => {
              const { pathname, search, hash } = new URL(address, location.href);
              window.routeShown = false;
              addEventListener('vaadin-router-location-changed', () => window.routeShown = true, { once: true });
              dispatchEvent(new CustomEvent('vaadin-router-go', { detail: { pathname, search, hash } }));
            }""";

    private InAppNavigation() {}

    /// Waits for the response to the last action, and returns when the new route is shown.
    ///
    /// @param address a path or URL of the server whose page is open
    static void go(Page page, String address) {
        page.waitForFunction(IDLE);
        page.evaluate(GO, address);
        page.waitForFunction("() => window.routeShown");
    }
}
