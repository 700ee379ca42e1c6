package io.faultline.ui.course;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.shared.Registration;
import java.util.List;
import java.util.function.Supplier;

/// Shows an instructor the problems of the server with its disk space, backups and certificate.
final class ServerWarningBanner extends Div {
    private final Supplier<List<String>> warnings;
    private final boolean administrator;
    private List<String> shown = List.of();

    ServerWarningBanner(Supplier<List<String>> warnings, boolean administrator) {
        this.administrator = administrator;
        this.warnings = warnings;
        addClassName("server-warnings");
        getElement().setAttribute("role", "status");
    }

    /// The live view stays open for hours and polls the server, so the warnings follow its polls.
    @Override
    protected void onAttach(AttachEvent event) {
        Registration polling = event.getUI().addPollListener(_ -> refresh());
        addDetachListener(detached -> {
            polling.remove();
            detached.unregisterListener();
        });
    }

    void refresh() {
        List<String> current = warnings.get();
        if (!current.equals(shown)) {
            shown = current;
            removeAll();
            for (String warning : current) {
                var help = new Anchor("/help/operations#monitoring", "What to do (new tab)", AnchorTarget.BLANK);
                help.setRouterIgnore(true);
                var text = new Text(warning + (administrator ? " " : " Tell the server's administrator. "));
                var message = new Div(new Paragraph(text, help));
                message.addClassNames("told", "error");
                add(message);
            }
        }
    }
}
