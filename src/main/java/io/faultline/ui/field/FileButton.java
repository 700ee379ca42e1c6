package io.faultline.ui.field;

import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.streams.UploadEvent;
import com.vaadin.flow.server.streams.UploadHandler;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// A button that uploads one small file through the browser's file dialog.
///
/// It uses a native input because the production bundle loads Vaadin's `Upload` only on the roster page.
public final class FileButton extends Span {

    private static final String CONNECT = """
            const button = this.querySelector('button');
            const input = this.querySelector('input');
            const report = name => this.dispatchEvent(new Event(name));
            button.onclick = () => input.click();
            input.onchange = async () => {
              const file = input.files[0];
              if (file?.size > $0) {
                report('file-too-large');
              } else if (file) {
                const headers = { 'Content-Type': 'application/octet-stream', 'X-Filename': encodeURIComponent(file.name) };
                const response = await fetch(this.dataset.target, { method: 'POST', headers, body: file }).catch(() => null);
                if (!response?.ok) report('upload-failed');
              }
              input.value = '';
            }""";

    /// Creates the button. Both listeners run with the session locked.
    ///
    /// @param received gets the file's name and content
    /// @param failed gets the reason why a file was not received
    public FileButton(String label, int mostMegabytes, BiConsumer<String, byte[]> received, Consumer<String> failed) {
        int mostBytes = mostMegabytes << 20;
        String tooLarge = "It is larger than " + mostMegabytes + " MB.";
        var button = new NativeButton(label);
        button.addClassName("btn");
        add(button);
        getElement()
                .appendChild(new Element("input").setAttribute("type", "file").setAttribute("hidden", true));
        getElement().addEventListener("file-too-large", _ -> failed.accept(tooLarge));
        getElement().addEventListener("upload-failed", _ -> failed.accept("The upload failed. Try again."));
        getElement().setAttribute("data-target", new UploadHandler() {
            @Override
            public void handleUploadRequest(UploadEvent event) throws IOException {
                byte[] content = event.getInputStream().readNBytes(mostBytes + 1);
                String name = event.getFileName();
                event.getUI().accessSynchronously(() -> {
                    if (content.length > mostBytes) {
                        failed.accept(tooLarge);
                    } else {
                        received.accept(name, content);
                    }
                });
            }

            // Vaadin recognizes its upload requests by this last path segment.
            @Override
            public String getUrlPostfix() {
                return "upload";
            }
        });
        addAttachListener(_ -> getElement().executeJs(CONNECT, mostBytes));
    }
}
