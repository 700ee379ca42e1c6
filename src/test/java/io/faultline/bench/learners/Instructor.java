package io.faultline.bench.learners;

import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.net.URI;
import java.util.regex.Pattern;

/// The first instructor of a new server, who creates a class for the learners that do not fit in the first.
final class Instructor {
    private static final String PASSWORD = "four hosts and a witness";
    private static final Pattern CLASS_CODE = Pattern.compile("[0-9A-Z]{3}-[0-9A-Z]{3}");

    private Instructor() {}

    /// Returns the code of the new class. This works once per server, because it uses the one-time password.
    static String createSecondClass(FaultlineServer server) throws IOException, InterruptedException {
        Browser browser = signIn(server);
        Page classes = open(browser, "teach");
        classes.click("New class…");
        classes.fill("Class name", "Second class");
        classes.click("Create class");
        classes.leave();
        Page reloaded = open(browser, "teach");
        reloaded.leave();
        return reloaded.elements().texts().stream()
                .filter(CLASS_CODE.asMatchPredicate())
                .filter(code -> !code.equals(server.classCode()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The page does not show the code of the new class."));
    }

    private static Browser signIn(FaultlineServer server) throws IOException, InterruptedException {
        var browser = new Browser(URI.create(server.url()));
        Page signIn = open(browser, "sign-in");
        signIn.fill("Name", "instructor");
        signIn.fill("Password", server.oneTimePassword());
        signIn.click("Sign in");
        signIn.leave();
        Page change = open(browser, "change-password");
        change.fill("Current password", server.oneTimePassword());
        change.fill("New password", PASSWORD);
        change.fill("Confirm new password", PASSWORD);
        change.click("Save password");
        change.leave();
        return browser;
    }

    private static Page open(Browser browser, String route) throws IOException, InterruptedException {
        var page = new Page(browser, route, _ -> {});
        page.goTo(route, "");
        return page;
    }
}
