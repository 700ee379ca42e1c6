package io.faultline.ui.shell;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.HasElement;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.Main;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.router.AfterNavigationObserver;
import com.vaadin.flow.router.HasErrorParameter;
import com.vaadin.flow.router.NavigationTrigger;
import com.vaadin.flow.router.RouterLayout;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.account.person.Person;
import io.faultline.account.person.Role;
import io.faultline.course.live.HelpRequests;
import io.faultline.course.live.LearnerInboxes;
import io.faultline.database.DemoFolder;
import io.faultline.ui.manual.link.ManualLink;
import io.faultline.ui.messages.HelpButton;
import io.faultline.ui.shell.signin.AccountView;
import io.faultline.workbench.Workbench;
import java.util.Optional;
import java.util.Set;

/// The bar across the top and the page below it. A page scrolls; the bench fills the window and scrolls inside.
@AnonymousAllowed
public class MainLayout extends Div implements RouterLayout, AfterNavigationObserver {

    private static final String CONTENT = "content";

    /// A page that comes without being loaded says what it is, unless it has a field to begin with.
    private static final String TO_HEADING = """
            setTimeout(() => {
              const heading = this.querySelector('main h1, .bar-head h1');
              if (!heading || document.activeElement !== document.body) return;
              heading.tabIndex = -1;
              heading.focus({preventScroll: true});
            }, 100)""";

    private final transient Workbench workbench;
    private final boolean learner;
    private final Navigation navigation;
    private final ManualLink manual = new ManualLink();
    private final Main content = new Main();
    private final Div head = new Div();
    private final Div act = new Div();

    MainLayout(
            Visitor visitor,
            Optional<DemoFolder> demo,
            LearnerInboxes inboxes,
            HelpRequests requests,
            Workbench workbench) {
        this.workbench = workbench;
        learner =
                visitor.person().filter(person -> person.role() == Role.LEARNER).isPresent();
        addClassName("shell");
        navigation = new Navigation(visitor);
        content.setId(CONTENT);
        content.getElement().setAttribute("tabindex", "-1");
        head.addClassNames("bar-head", "grow");
        act.addClassName("bar-act");
        Header bar = bar(visitor, demo.isPresent());
        if (learner) {
            var help = new HelpButton(inboxes, requests, banner -> addComponentAtIndex(indexOf(content), banner));
            bar.addComponentAtIndex(bar.indexOf(navigation) + 1, help);
            // Shortens a long name instead of widening the page, without one more style sheet to load.
            getStyle().set("grid-template-columns", "minmax(0, 1fr)");
        }
        add(skip(), bar, content);
    }

    /// Vaadin's word on a lost connection stands outside of all landmarks; as a status it is heard all the same.
    @Override
    protected void onAttach(AttachEvent event) {
        Contact.keep(event.getUI());
    }

    @Override
    public void showRouterLayoutContent(HasElement page) {
        content.getElement().appendChild(page.getElement());
        clearHead();
        if (page instanceof HasHead headed) {
            head.add(headed.head());
            act.add(headed.act());
        }
    }

    @Override
    public void removeRouterLayoutContent(HasElement page) {
        page.getElement().removeFromParent();
        clearHead();
    }

    private void clearHead() {
        head.removeAll();
        act.removeAll();
    }

    @Override
    public void afterNavigation(AfterNavigationEvent event) {
        var first = event.getLocation().getFirstSegment();
        setClassName("still", first.equals("bench"));
        // A page can belong to another section than its route suggests.
        navigation.mark(event.getActiveChain().getFirst().getElement().getProperty("section", first));
        manual.follow(event);
        // Other error pages must not need the database.
        HasElement page = event.getActiveChain().getFirst();
        if (learner && (page instanceof RestrictedView || !(page instanceof HasErrorParameter<?>))) {
            navigation.setReferencesVisible(
                    workbench.restrictions().references().isEmpty());
        }
        if (event.getLocationChangeEvent().getTrigger() != NavigationTrigger.PAGE_LOAD) {
            getElement().executeJs(TO_HEADING);
        }
    }

    private Header bar(Visitor visitor, boolean sampleData) {
        var bar = new Header();
        bar.addClassName("bar");
        var separator = new Span();
        separator.addClassName("sep");
        bar.add(new Brand(sampleData), head, navigation, separator, manual, new Keys(), new Lamp());
        visitor.person()
                .ifPresentOrElse(
                        person -> bar.add(identity(person), person.isGuest() ? keepWork() : signOut(visitor)),
                        () -> bar.add(signIn()));
        bar.add(act);
        return bar;
    }

    private static Anchor identity(Person person) {
        var name = new Span(person.name());
        name.addClassName("who");
        // Owner, instructor and assistant are roles in one class, whose pages show them.
        var role = new Span(person.isInstructor() ? "staff" : "learner");
        role.addClassName("role");
        role.setVisible(
                !person.isGuest() && !Set.of("instructor", role.getText()).contains(person.name()));
        var both = new Anchor("/" + AccountView.ROUTE, name, role);
        both.setTitle("Account");
        both.addClassName("identity");
        return both;
    }

    private static NativeButton signOut(Visitor visitor) {
        var button = new NativeButton("Sign out", _ -> visitor.signOut());
        button.addClassNames("btn", "sign-out");
        return button;
    }

    /// Replaces Sign out for a guest, who would lose their work by it.
    private static Anchor keepWork() {
        var link = new Anchor("/" + AccountView.ROUTE, "Keep my work");
        link.addClassNames("btn", "sign-out");
        return link;
    }

    private static Anchor signIn() {
        var link = new Anchor("/" + SecurityConfiguration.SIGN_IN, "Sign in");
        link.addClassName("btn");
        return link;
    }

    /// An address with a hash would be read from the page's base, and lead to the first page: so a script moves
    /// focus.
    private static Anchor skip() {
        var skip = new Anchor("#" + CONTENT, "Skip to main content");
        skip.addClassName("skip");
        skip.getElement().setAttribute("router-ignore", true).executeJs("""
                this.addEventListener('click', event => {
                  event.preventDefault();
                  document.getElementById($0).focus();
                })""", CONTENT);
        return skip;
    }
}
