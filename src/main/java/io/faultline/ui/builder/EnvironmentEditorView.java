package io.faultline.ui.builder;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.ui.shell.MainLayout;
import io.faultline.workbench.SandboxReplays;
import io.faultline.workbench.SavedEnvironments;
import jakarta.annotation.security.RolesAllowed;

/// The page that edits one of the user's environments.
@Route(value = EnvironmentListView.ROUTE + "/:environment", layout = MainLayout.class)
@PageTitle("Edit environment · Faultline")
@RolesAllowed({Role.LEARNERS, Role.INSTRUCTORS})
@StyleSheet("builder.css")
public class EnvironmentEditorView extends Div implements BeforeEnterObserver {

    private final SavedEnvironments environments;
    private final SandboxReplays replays;

    EnvironmentEditorView(SavedEnvironments environments, SandboxReplays replays) {
        this.replays = replays;
        this.environments = environments;
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        event.getRouteParameters()
                .get("environment")
                .filter(id -> id.matches("\\d{1,18}"))
                .flatMap(id -> environments.find(Long.parseLong(id)))
                .ifPresentOrElse(
                        stored -> add(new EnvironmentEditor(environments, replays, stored)), this::showNotFound);
    }

    private void showNotFound() {
        var page = new Div(
                new H1("Environment not found"),
                new Paragraph(
                        "It was deleted, or it belongs to someone else. To share an environment, download its blueprint."),
                new Paragraph(new Anchor("/" + EnvironmentListView.ROUTE, "Go to your environments")));
        page.addClassName("trouble");
        add(page);
    }
}
