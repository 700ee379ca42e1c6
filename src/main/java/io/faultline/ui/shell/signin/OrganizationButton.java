package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.oidc.OidcPaths;
import java.util.Optional;

/// Starts the OpenID Connect sign-in, above a local form. It is a link, because the content security policy stops a
/// form that is redirected to another site.
final class OrganizationButton extends Div {

    /// Creates the button.
    ///
    /// @param label empty if OpenID Connect is not configured, which hides the button
    /// @param classCode present, even if blank, on a page for joining a class
    /// @param next the path to open afterward
    OrganizationButton(Optional<String> label, Optional<String> classCode, Optional<String> next) {
        addClassName("organization-sign-in");
        setVisible(label.isPresent());
        label.ifPresent(text -> add(link(OidcPaths.start(classCode, next), text), new Paragraph("or")));
    }

    static Anchor link(String path, String text) {
        var link = new Anchor(path, text);
        link.setRouterIgnore(true);
        link.addClassNames("btn", "primary", "big");
        return link;
    }
}
