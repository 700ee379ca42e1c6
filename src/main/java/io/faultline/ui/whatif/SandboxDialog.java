package io.faultline.ui.whatif;

import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.planning.whatif.WhatIfAnswer;
import io.faultline.planning.whatif.WhatIfSandbox;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.SandboxOpener;
import io.faultline.ui.workshop.WorkshopServices;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.workbench.sandbox.Prepared;
import java.util.Optional;
import java.util.stream.Stream;

/// Says what the sandbox of a case contains, and opens it. A visitor without an account first becomes a guest or
/// signs in, and returns to this dialog. During an exam that closes the sandbox, it says only that.
final class SandboxDialog extends FlowDialog {

    /// The parameter of a link that opens this dialog.
    static final String PARAMETER = "simulate";

    /// Set in the browser tab of a new guest, who has confirmed already. A link alone never creates a sandbox.
    private static final String CONFIRMED = "faultline.whatIfSandbox";

    SandboxDialog(WhatIfAnswer answer, WhatIfHost host) {
        super("Try it in the simulator");
        setWidth("36rem");
        Optional<String> closed = host.services().visitor().isIn()
                ? host.services().workbench().restrictions().sandbox()
                : Optional.empty();
        if (closed.isPresent()) {
            add(new Paragraph(closed.get()));
            return;
        }
        answer.sandbox()
                .ifPresentOrElse(
                        found -> offer(found, answer.headline(), host),
                        () -> add(new Paragraph("The simulator cannot build this case. It needs complete values and a "
                                + "configuration that Windows accepts.")));
    }

    private void offer(WhatIfSandbox sandbox, String headline, WhatIfHost host) {
        WorkshopServices services = host.services();
        var status = new ActionStatus();
        add(new Paragraph(sandbox.note().isEmpty() ? "Opens this case in a new sandbox." : sandbox.note()), status);
        if (services.visitor().isIn()) {
            Runnable opening = () -> SandboxOpener.open(status, () -> host.openSandbox(prepare(sandbox, headline)));
            NativeButton open = Controls.button("Open the sandbox", "primary", opening);
            getFooter().add(open);
            open.focus();
            getElement()
                    .executeJs("return sessionStorage.getItem($0) && (sessionStorage.removeItem($0), 'yes')", CONFIRMED)
                    .then(
                            String.class,
                            confirmed -> Optional.ofNullable(confirmed).ifPresent(_ -> opening.run()));
            return;
        }
        String address = host.address() + (host.address().contains("?") ? "&" : "?") + PARAMETER + "=1";
        boolean asGuest = services.guests().isOffered();
        add(Controls.hint("A sandbox is stored on this server, so it needs "
                + (asGuest ? "a guest session or an account." : "an account.")));
        getFooter().add(Controls.button("Sign in", "", () -> services.guests().signIn(address)));
        if (asGuest) {
            getFooter().add(Controls.button("Continue as a guest", "primary", () -> {
                getElement().executeJs("sessionStorage.setItem($0, 'yes')", CONFIRMED);
                services.guests().start(address);
            }));
        }
    }

    /// Ends the console's history with the answer and the note, so that both stay in view.
    private static Prepared prepare(WhatIfSandbox sandbox, String headline) {
        Stream<Prepared.Line> comments = Stream.of("Expected: " + headline, sandbox.note())
                .filter(text -> !text.isEmpty())
                .map(text -> new Prepared.Line(sandbox.start(), "# " + text.replaceAll("\\R", " ")));
        Stream<Prepared.Line> commands =
                sandbox.commands().stream().map(command -> new Prepared.Line(command.at(), command.text()));
        return new Prepared(
                sandbox.title(),
                sandbox.blueprint(),
                Stream.concat(commands, comments).toList(),
                sandbox.start());
    }
}
