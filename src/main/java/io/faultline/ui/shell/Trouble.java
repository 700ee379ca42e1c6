package io.faultline.ui.shell;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.account.access.GuestLimitException;
import io.faultline.database.OutageNotice;
import io.faultline.source.Excerpt;
import io.faultline.ui.shell.signin.ChangePasswordView;
import java.util.Optional;

/// A page that could not be shown: what is the matter, what is safe, and one way on.
final class Trouble extends Div {

    private Trouble(String title, String text, String way, String wayOn) {
        addClassName("trouble");
        var act = new Div();
        act.addClassName("act");
        var on = new Anchor(way, wayOn);
        on.addClassNames("btn", "primary", "big");
        act.add(on);
        add(new H1(title), new Paragraph(text), act);
    }

    static Trouble noSuchPage(String path) {
        var named = path.isEmpty() ? "This page" : "“/" + Excerpt.of(path) + "”";
        var text = named
                + " does not exist, or you do not have permission to view it. Check that the address is complete.";
        return new Trouble("Page not found", text, "/", "Go to the start page");
    }

    /// A route that another role may open.
    static Trouble notForYou(Visitor visitor) {
        return closed(visitor, "This page is for instructors", "You can use the labs, the sandbox and the advisor.");
    }

    /// A page that an instructor account's role does not allow.
    static Trouble notForStaff(String reason) {
        return new Trouble("You cannot open this page", reason, "/teach", "Go to your classes");
    }

    /// Somebody else's attempt.
    static Trouble notYours(String path, Visitor visitor) {
        if (visitor.teaches() && path.startsWith("teach")) {
            return notForStaff("It belongs to somebody else, or only the server's administrator can open it.");
        }
        return closed(
                visitor,
                "You cannot view this attempt",
                "Only the learner who made an attempt and the staff of the class can view it.");
    }

    private static Trouble closed(Visitor visitor, String title, String text) {
        if (visitor.owesPassword()) {
            return new Trouble(
                    "Password change required",
                    "You signed in with a one-time password. Change your password to continue.",
                    "/" + ChangePasswordView.ROUTE,
                    "Change password");
        }
        return visitor.person()
                .map(person -> new Trouble(
                        title, "You are signed in as " + person.name() + ". " + text, "/", "Go to the start page"))
                .orElseGet(() -> new Trouble(
                        "Sign-in required",
                        "Your work is saved. Sign in with your recovery phrase or password to continue.",
                        "/" + SecurityConfiguration.SIGN_IN,
                        "Sign in"));
    }

    static Trouble guestLimit(GuestLimitException limit) {
        return new Trouble(GuestLimitException.TITLE, String.valueOf(limit.getMessage()), "/account", "Keep my work");
    }

    static Trouble databaseUnavailable(OutageNotice notice, String address) {
        return new Trouble(notice.title(), notice.text(), address, "Try again");
    }

    /// @param report how our log names it
    static Trouble ours(Optional<String> maybe, String report) {
        return new Trouble(
                "An internal error occurred",
                "Your earlier work is saved. "
                        + maybe.map(hint -> hint + " ").orElse("")
                        + "Details are in the server log under " + report + ".",
                "/",
                "Go to the start page");
    }
}
