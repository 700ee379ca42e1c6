package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.StreamResourceRegistry;
import com.vaadin.flow.server.VaadinServletRequest;
import com.vaadin.flow.server.VaadinServletResponse;
import com.vaadin.flow.server.VaadinServletService;
import com.vaadin.flow.server.VaadinSession;
import io.faultline.testing.Screens;
import io.faultline.ui.field.FileButton;
import io.faultline.ui.flows.SimulatedBrowser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/// Uploads and downloads files through the request handlers of a simulated browser's page.
public final class FileTransfers {

    private FileTransfers() {}

    public static byte[] download(SimulatedBrowser browser, String label) {
        return browser.onView(
                Component.class, _ -> send(find(Anchor.class, label), "href", new MockHttpServletRequest()));
    }

    static SimulatedBrowser upload(SimulatedBrowser browser, String label, String fileName, String text) {
        var request = new MockHttpServletRequest("POST", "/");
        request.addHeader("X-Filename", fileName);
        request.setContent(text.getBytes(StandardCharsets.UTF_8));
        browser.onView(Component.class, _ -> send(find(FileButton.class, label), "data-target", request));
        return browser;
    }

    private static Element find(Class<? extends Component> type, String label) {
        return Screens.all(UI.getCurrent(), type).stream()
                .filter(control -> control.isVisible() && Screens.text(control).equals(label))
                .toList()
                .getLast()
                .getElement();
    }

    private static byte[] send(Element control, String attribute, MockHttpServletRequest request) {
        VaadinSession session = VaadinSession.getCurrent();
        VaadinServletService service = VaadinServletRequest.getCurrent().getService();
        var response = new MockHttpServletResponse();
        try {
            session.getResourceRegistry()
                    .getResource(
                            StreamResourceRegistry.ElementStreamResource.class,
                            URI.create(control.getAttribute(attribute)))
                    .orElseThrow()
                    .getElementRequestHandler()
                    .handleRequest(
                            new VaadinServletRequest(request, service),
                            new VaadinServletResponse(response, service),
                            session,
                            control);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return response.getContentAsByteArray();
    }
}
