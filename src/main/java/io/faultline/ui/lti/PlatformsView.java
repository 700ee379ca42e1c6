package io.faultline.ui.lti;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.DescriptionList;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.VaadinServletRequest;
import io.faultline.account.CurrentPerson;
import io.faultline.account.person.Role;
import io.faultline.lti.Platform;
import io.faultline.lti.PlatformSettings;
import io.faultline.lti.PlatformUrls;
import io.faultline.lti.Platforms;
import io.faultline.ui.course.Deed;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.CopyButton;
import io.faultline.ui.shell.MainLayout;
import io.faultline.units.Plural;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Optional;

/// The page on which the administrator registers learning platforms.
@Route(value = PlatformsView.ROUTE, layout = MainLayout.class)
@PageTitle("Learning platforms · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
public class PlatformsView extends Div implements BeforeEnterObserver {

    public static final String ROUTE = Desk.TEACH + "/platforms";

    private final Platforms platforms;
    private final CurrentPerson current;
    private final Div registered = new Div();

    PlatformsView(Platforms platforms, CurrentPerson current) {
        this.platforms = platforms;
        this.current = current;
        addClassNames("platform-page", "standalone");
        registered.addClassName("platform-list");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        add(new H1("Learning platforms"));
        if (current.require().isAdministrator()) {
            var register = new Deed(
                    "Register platform…",
                    () -> new PlatformDialog(Optional.empty(), platforms::register, this::refresh).open());
            add(
                    new Paragraph("Connect Moodle, Canvas or another LTI 1.3 platform. A registered platform can sign"
                            + " in its users, and its instructors can create classes here."),
                    toolUrls(),
                    new Section(new H2("Registered platforms"), registered, register.primary()));
            refresh();
        } else {
            add(new Paragraph("Only the administrator of this server can register learning platforms."));
        }
        add(new Paragraph(new Anchor("/" + Desk.TEACH, "Back to classes")));
    }

    private static Section toolUrls() {
        var section = new Section(new H2("URLs to enter in the platform"));
        String origin = LtiRequests.url(VaadinServletRequest.getCurrent(), "");
        if (PlatformUrls.originOf(origin).isEmpty()) {
            var warning = new Told();
            warning.refuse("Launches need HTTPS.", "Set up a certificate or a proxy, and open this page over HTTPS.");
            section.add(warning);
        }
        var list = new DescriptionList();
        addUrl(list, "Tool URL and redirection URI", origin + LtiRequests.LAUNCH);
        addUrl(list, "Initiate login URL", origin + LtiRequests.LOGIN);
        addUrl(list, "Public keyset URL", origin + LtiRequests.KEY_SET);
        addUrl(list, "Content selection URL", origin + LtiRequests.SELECT);
        addUrl(list, "JSON URL for Canvas", origin + LtiRequests.CANVAS_CONFIGURATION);
        section.add(list);
        return section;
    }

    private static void addUrl(DescriptionList list, String label, String url) {
        var value = new Span(url);
        value.addClassName("mono");
        var copied = new Span();
        copied.addClassNames("dim", "xs");
        copied.getElement().setAttribute("role", "status");
        var copy = new CopyButton(url, copied, "select the URL instead");
        copy.addClassName("small");
        copy.setAriaLabel("Copy " + label);
        list.add(new DescriptionList.Term(label), new DescriptionList.Description(value, copy, copied));
    }

    private void refresh() {
        registered.removeAll();
        List<Platforms.Registration> all = platforms.list();
        if (all.isEmpty()) {
            registered.add(new Paragraph("No platform is registered. Add Faultline as a tool in the platform first,"
                    + " which then shows the values to enter here."));
        }
        all.forEach(registration -> registered.add(card(registration)));
    }

    private Article card(Platforms.Registration registration) {
        Platform platform = registration.platform();
        PlatformSettings settings = platform.settings();
        var details = new Paragraph(settings.issuer() + " · Client ID " + settings.clientId() + " · "
                + Plural.of(registration.linkedClasses(), "linked class", "linked classes")
                + (platform.enabled() ? "" : " · Disabled: no launches, and no grades are sent"));
        details.addClassName("dim");
        var actions = new Div(
                button(
                        "Edit…",
                        platform,
                        () -> new PlatformDialog(
                                        Optional.of(settings),
                                        changed -> platforms.update(platform.id(), changed),
                                        this::refresh)
                                .open()),
                button(platform.enabled() ? "Disable" : "Enable", platform, () -> {
                    platforms.setEnabled(platform.id(), !platform.enabled());
                    refresh();
                }));
        if (registration.linkedClasses() == 0) {
            actions.add(button("Remove…", platform, () -> confirmRemoval(platform)));
        }
        actions.addClassName("act");
        return new Article(new H3(platform.name()), details, actions);
    }

    private void confirmRemoval(Platform platform) {
        Runnable remove = () -> {
            Said.done(
                    platforms.remove(platform.id())
                            ? "The platform has been removed."
                            : "A class has been linked to the platform, so it was kept.");
            refresh();
        };
        new Question(
                        "Remove “" + platform.name() + "”?",
                        "No class is linked to it. You can register it again.",
                        "Cancel",
                        "Remove",
                        remove)
                .open();
    }

    private static NativeButton button(String text, Platform platform, Runnable action) {
        var button = new NativeButton(text, _ -> action.run());
        button.addClassNames("btn", "small");
        button.setAriaLabel(text + " " + platform.name());
        return button;
    }
}
