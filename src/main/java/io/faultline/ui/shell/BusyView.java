package io.faultline.ui.shell;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.ErrorParameter;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.HasErrorParameter;
import com.vaadin.flow.router.ParentLayout;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.ui.admission.BusyPage;
import jakarta.servlet.http.HttpServletResponse;

/// The busy page for a navigation inside the application. It retries with a page load, which is cheaper to refuse.
@ParentLayout(MainLayout.class)
@AnonymousAllowed
class BusyView extends Div implements HasErrorParameter<ServerBusyException>, HasDynamicTitle {
    @Override
    public int setErrorParameter(BeforeEnterEvent event, ErrorParameter<ServerBusyException> error) {
        String address = "/" + event.getLocation().getPathWithQueryParameters().replaceFirst("^[./\\\\]+", "");
        var retry = new Div(button(address, BusyPage.RETRY));
        retry.addClassName("act");
        var signIn = new Div();
        signIn.addClassName("act");
        signIn.getStyle().set("flex-wrap", "wrap");
        BusyPage.SIGN_IN_LINKS.forEach(link -> signIn.add(button(link.path(), link.label())));
        var text = new Paragraph(BusyPage.TEXT);
        text.getElement().setAttribute("role", "alert");
        var page = new Div(new H1(BusyPage.TITLE), text, retry, new Paragraph(BusyPage.EXAM), signIn);
        page.addClassName("trouble");
        page.getElement().setAttribute("data-retry-after", Integer.toString(BusyPage.drawRetrySeconds()));
        page.getElement()
                .executeJs(
                        "setTimeout(() => this.isConnected && location.replace($0), 1000 * this.dataset.retryAfter)",
                        address);
        removeAll();
        add(page);
        return HttpServletResponse.SC_SERVICE_UNAVAILABLE;
    }

    private static Anchor button(String path, String label) {
        var link = new Anchor(path, label);
        link.addClassNames("btn", "big");
        link.setRouterIgnore(true);
        return link;
    }

    @Override
    public String getPageTitle() {
        return BusyPage.TITLE + " · Faultline";
    }
}
