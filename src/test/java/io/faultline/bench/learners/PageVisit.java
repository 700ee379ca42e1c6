package io.faultline.bench.learners;

import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// An anonymous visit to one page, over Vaadin's protocol.
public final class PageVisit {
    private static final long TIMEOUT_SECONDS = 60;

    private PageVisit() {}

    /// Opens a page, and returns once the server has sent the given text for it.
    public static void await(URI server, String route, String query, String text)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        var shown = new CompletableFuture<Boolean>();
        var page = new Page(new Browser(server), message -> {
            if (message.contains(text)) {
                shown.complete(true);
            }
        });
        page.listen();
        page.goTo(route, query);
        shown.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
