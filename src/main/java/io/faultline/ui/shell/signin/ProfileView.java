package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AttachmentType;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.account.Admission;
import io.faultline.account.SignInResult;
import io.faultline.account.credentials.ReturnKey;
import io.faultline.course.guests.LocalProfiles;
import io.faultline.privacy.LearnerExport;
import io.faultline.privacy.ProfileData;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import java.util.Optional;
import java.util.function.Function;

/// Creates a local profile, signs in to one, replaces its recovery phrase, exports it or deletes it.
@Route(value = "profile", layout = MainLayout.class)
@PageTitle("Local profile · Faultline")
@AnonymousAllowed
public class ProfileView extends Div implements BeforeEnterObserver {
    public static final String CREATE = "profile?action=create";
    static final String SIGN_IN = "profile";
    static final String NEW_PHRASE = "profile?action=phrase";
    static final String EXPORT = "profile?action=export";
    static final String DELETE = "profile?action=delete";

    private final LocalProfiles profiles;
    private final ProfileData data;
    private final Arrival arrival;
    private final Visitor visitor;

    ProfileView(LocalProfiles profiles, ProfileData data, Arrival arrival, Visitor visitor) {
        this.profiles = profiles;
        this.data = data;
        this.arrival = arrival;
        this.visitor = visitor;
        addClassName("join-page");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        String path = event.getLocation().getPathWithQueryParameters();
        if (visitor.owesPassword()) {
            event.forwardTo(ChangePasswordView.class);
        } else if (visitor.isGuest() && path.equals(CREATE)) {
            askName();
        } else if (visitor.isGuest() || !visitor.isIn()) {
            askPhrase();
        } else if (visitor.isLocalProfile() && path.equals(NEW_PHRASE)) {
            offerPhrase(visitor.person().orElseThrow().name(), profiles::replacePhrase);
        } else if (visitor.isLocalProfile() && path.equals(DELETE)) {
            confirmDeletion();
        } else if (visitor.isLocalProfile() && path.equals(EXPORT)) {
            offerDownload(data.export().orElseThrow());
        } else {
            event.forwardTo(AccountView.class);
        }
    }

    private void askName() {
        var name = Doorway.text("Profile name", "name");
        name.setAutofocus(true);
        var next = new NativeButton("Continue", _ -> {
            String typed = name.getValue().strip();
            profiles.validate(typed)
                    .ifPresentOrElse(
                            reason -> Doorway.fault(name, reason),
                            () -> offerPhrase(typed, phrase -> profiles.create(typed, phrase)));
        });
        show(new Doorway("Create a local profile")
                .say("A local profile keeps your work on this computer until you delete it. You need no class, and"
                        + " no instructor sees your work.")
                .put(Doorway.form(next, name), signInHint()));
    }

    private void offerPhrase(String name, Function<ReturnKey, Optional<Admission>> store) {
        ReturnKey phrase = profiles.drawPhrase();
        var remember = new RememberMe();
        remember.setValue(arrival.isRemembered());
        var confirm = new NativeButton("I have written it down", click -> {
            click.getSource().setEnabled(false);
            store.apply(phrase)
                    .ifPresentOrElse(
                            admission -> arrival.enter(admission, Optional.of("/"), remember.getValue()),
                            () -> show(new Doorway("The recovery phrase was not saved")
                                    .say("The profile or the server's settings changed while this page was open.")
                                    .put(hint("Your work is unchanged.", "Start again", AccountView.ROUTE))));
        });
        confirm.addClassNames("btn", "primary", "big");
        var words = new KeyWords(phrase, confirm);
        words.addComponentAtIndex(1, remember);
        show(new Doorway("Save your recovery phrase")
                .say("You need these four words to sign in as " + name + " again. Write them down now: they are"
                        + " shown only once, and nobody can reset them for you. They work after you confirm below.")
                .put(words));
        words.readFirst();
    }

    private void askPhrase() {
        var name = Doorway.text("Profile name", "name");
        name.setAutofocus(true);
        var phrase = Doorway.text("Recovery phrase", "off");
        phrase.setHelperText("Four words separated by spaces or hyphens; not case-sensitive.");
        var remember = new RememberMe();
        var signIn = new NativeButton("Sign in", _ -> {
            Doorway.clear(name, phrase);
            if (!Doorway.isFilled(name, "Enter the name of your profile.")
                    || !Doorway.isFilled(phrase, "Enter your four-word recovery phrase.")) {
                return;
            }
            switch (profiles.signIn(name.getValue(), phrase.getValue(), Arrival.address())) {
                case SignInResult.SignedIn(var admission) ->
                    arrival.enter(admission, Optional.empty(), remember.getValue());
                case SignInResult.WrongNameOrSecret _ ->
                    Doorway.fault(phrase, "The profile name or recovery phrase is incorrect. Check both.");
                case SignInResult.Unreadable(var reason) -> Doorway.fault(phrase, reason);
                case SignInResult.TooSoon(var seconds) -> Doorway.fault(phrase, Doorway.tooSoon(seconds));
            }
        });
        var page = new Doorway("Sign in to a local profile")
                .say("Continue your self-study where you left off.")
                .put(Doorway.form(signIn, name, phrase, remember));
        if (visitor.isGuest()) {
            page.put(new GuestTransferNote());
        }
        show(page.put(
                hint("Are you in a class?", "Sign in with your class code", JoinView.ROUTE + "?way=back"),
                hint("Are you an instructor?", "Sign in with your password", SignInView.WITH_PASSWORD.substring(1))));
    }

    private void offerDownload(LearnerExport export) {
        var download = new Anchor(
                DownloadHandler.fromInputStream(
                        _ -> new DownloadResponse(export.open(), export.fileName(), "application/zip", export.size())),
                AttachmentType.DOWNLOAD,
                "Download " + export.fileName());
        download.addClassNames("btn", "primary", "big");
        show(new Doorway("Export your data")
                .say("The zip file contains your profile and your work as JSON files. It cannot be imported.")
                .put(download, hint("Done?", "Back to your account", AccountView.ROUTE)));
    }

    private void confirmDeletion() {
        var cancel = new Anchor("/" + AccountView.ROUTE, "Cancel");
        cancel.addClassNames("btn", "big");
        var delete = new NativeButton("Delete profile", click -> {
            data.delete();
            click.getSource().setEnabled(false);
            visitor.signOut();
        });
        delete.addClassNames("btn", "primary", "big");
        var buttons = new Div(cancel, delete);
        buttons.addClassName("act");
        show(new Doorway("Delete this profile?")
                .say("This deletes " + visitor.person().orElseThrow().name()
                        + " with all attempts, sandboxes, environments and workshops. You cannot undo it.")
                .put(buttons));
    }

    static Paragraph signInHint() {
        return hint("Already have a local profile?", "Sign in to your profile", SIGN_IN);
    }

    private static Paragraph hint(String text, String link, String path) {
        var hint = new Paragraph(new Span(text + " "), new Anchor("/" + path, link), new Span("."));
        hint.addClassName("small-print");
        return hint;
    }

    private void show(Doorway page) {
        removeAll();
        add(page);
    }
}
