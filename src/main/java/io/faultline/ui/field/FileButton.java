package io.faultline.ui.field;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.streams.UploadEvent;
import com.vaadin.flow.server.streams.UploadHandler;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The upload control: a button that opens the browser's file dialog, optionally in a drop zone with a progress bar.
///
/// It uses a native input, so it adds nothing to the frontend bundle. Listeners run with the session locked unless
/// stated otherwise.
public final class FileButton extends Span {

    private static final String CONNECT = """
            const [button, input, progress] = ['button', 'input', 'progress'].map(tag => this.querySelector(tag));
            const report = (name, detail) => this.dispatchEvent(new CustomEvent(name, { detail }));
            const accepts = file => !input.accept
              || input.accept.split(',').some(type => file.type === type || file.name.toLowerCase().endsWith(type));
            const send = files => {
              const bytes = files.reduce((sum, file) => sum + file.size, 0);
              if (!files.length || button.ariaDisabled) return;
              if (files.length > $0 || bytes > $1 || !files.every(accepts)) {
                return report('upload-refused', { files: files.length, bytes });
              }
              const request = new XMLHttpRequest();
              const ended = new Promise(resolve => request.addEventListener('loadend', () => setTimeout(resolve)));
              this.resend = () => ended.then(() => send(files));
              request.open('POST', this.dataset.target);
              request.setRequestHeader('Content-Type', 'application/octet-stream');
              request.setRequestHeader('X-Filename', input.multiple ? 'batch' : encodeURIComponent(files[0].name));
              if (progress) {
                progress.value = 0;
                progress.hidden = false;
                button.ariaDisabled = 'true';
                request.upload.onprogress = event => { progress.value = event.loaded / (event.total || 1); };
                request.upload.onload = () => progress.removeAttribute('value');
              }
              request.onloadend = () => {
                if (progress) progress.hidden = true;
                button.ariaDisabled = null;
                if (request.status !== 200) report('upload-failed');
              };
              const list = JSON.stringify(files.map(file => ({ name: file.name, size: file.size })));
              request.send(input.multiple ? new Blob([list, '\\n', ...files]) : files[0]);
            };
            button.onclick = () => button.ariaDisabled || input.click();
            input.onchange = () => { const files = [...input.files]; input.value = ''; send(files); };
            if (progress) {
              this.ondragover = event => event.preventDefault();
              this.ondrop = event => { event.preventDefault(); send([...event.dataTransfer.files]); };
            }""";

    /// Gets the number and total size of selected files that the browser did not send.
    @FunctionalInterface
    public interface RejectionListener {
        void rejected(int files, long bytes);
    }

    private final NativeButton button;
    private final Element input =
            new Element("input").setAttribute("type", "file").setAttribute("hidden", true);

    /// Creates a button for one small file.
    ///
    /// @param received gets the file's name and content
    /// @param failed gets the reason why a file was not received
    public FileButton(String label, int mostMegabytes, BiConsumer<String, byte[]> received, Consumer<String> failed) {
        this(label, mostMegabytes << 20, "It is larger than " + mostMegabytes + " MB.", received, failed);
    }

    /// Creates a button for one small file, with a limit in bytes.
    ///
    /// @param rejection the reason that `failed` gets for the wrong size, type or number of files
    public FileButton(
            String label,
            int maxBytes,
            String rejection,
            BiConsumer<String, byte[]> received,
            Consumer<String> failed) {
        this(
                label,
                1,
                maxBytes,
                inMemory(maxBytes, received, () -> failed.accept(rejection)),
                (_, _) -> failed.accept(rejection),
                () -> failed.accept("The upload failed. Try again."));
    }

    private FileButton(
            String label,
            int maxFiles,
            int maxBytes,
            UploadHandler handler,
            RejectionListener rejected,
            Runnable failed) {
        button = new NativeButton(label);
        button.addClassName("btn");
        add(button);
        Element element = getElement().appendChild(input);
        element.addEventListener("upload-failed", _ -> failed.run());
        element.addEventListener(
                        "upload-refused",
                        event -> rejected.rejected(
                                event.getEventData().path("event.detail.files").asInt(0),
                                event.getEventData().path("event.detail.bytes").asLong(0)))
                .addEventData("event.detail.files")
                .addEventData("event.detail.bytes");
        element.setAttribute("data-target", new UploadHandler() {
            @Override
            public void handleUploadRequest(UploadEvent event) throws IOException {
                handler.handleUploadRequest(event);
            }

            // Vaadin recognizes its upload requests by this last path segment.
            @Override
            public String getUrlPostfix() {
                return "upload";
            }
        });
        addAttachListener(_ -> element.executeJs(CONNECT, maxFiles, maxBytes));
    }

    /// Creates a button that sends several files in one request body: a line of JSON with their names and sizes, and
    /// then the content of each.
    ///
    /// @param receiver gets the body on the request's thread, without the session lock; it must enforce the limits,
    ///     which only the browser has checked
    /// @param failed runs if the request fails
    public static FileButton forBatch(
            String label,
            int maxFiles,
            int maxBytes,
            BiConsumer<UI, InputStream> receiver,
            RejectionListener rejected,
            Runnable failed) {
        UploadHandler handler = event -> receiver.accept(event.getUI(), event.getInputStream());
        var control = new FileButton(label, maxFiles, maxBytes, handler, rejected, failed);
        control.input.setAttribute("multiple", true);
        return control;
    }

    /// Makes the browser reject files that have none of these lowercase extensions (`.csv`) or media types.
    public FileButton accepting(String... types) {
        input.setAttribute("accept", String.join(",", types));
        return this;
    }

    /// Also takes dropped files, and shows the progress of one upload at a time.
    public FileButton withDropZone(String hint) {
        addClassName("file-drop");
        var text = new Span(hint);
        text.addClassNames("dim", "s");
        add(text);
        var progress = new Element("progress").setAttribute("aria-label", "Upload progress");
        getElement().appendChild(progress.setAttribute("hidden", true));
        return this;
    }

    /// Makes the browser send the last selected files again.
    public void resend() {
        getElement().executeJs("this.resend?.()");
    }

    /// Shows the button as the primary action.
    public FileButton primary() {
        button.addClassName("primary");
        return this;
    }

    private static UploadHandler inMemory(int maxBytes, BiConsumer<String, byte[]> received, Runnable tooLarge) {
        return event -> {
            byte[] content = event.getInputStream().readNBytes(maxBytes + 1);
            String name = event.getFileName();
            event.getUI().accessSynchronously(() -> {
                if (content.length > maxBytes) {
                    tooLarge.run();
                } else {
                    received.accept(name, content);
                }
            });
        };
    }
}
