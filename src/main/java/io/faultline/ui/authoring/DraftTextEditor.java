package io.faultline.ui.authoring;

import com.vaadin.flow.component.ClientCallable;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import io.faultline.authoring.DraftFile;
import io.faultline.authoring.LintReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.node.JsonNodeFactory;

/// The text of one file, with line numbers and markers. `lab-editor.js` draws it, sends the text shortly after each
/// change, and keeps it in the browser until the server has stored it.
final class DraftTextEditor extends Div {
    private static final String MODULE = "(window.faultlineLabEditor ??= import('/lab-editor.js'))";
    private static final String NOT_SAVED = "";

    private final String path;
    private final Function<DraftFile, Optional<Long>> saver;
    private long version;

    /// Opens a file.
    ///
    /// @param backupKey identifies the instructor and the lab among the texts that the browser keeps
    /// @param saver returns the stored version, or nothing if the text was not stored
    DraftTextEditor(String backupKey, DraftFile file, Function<DraftFile, Optional<Long>> saver) {
        this.path = file.path();
        this.version = file.version();
        this.saver = saver;
        addClassName("draft-editor");
        getElement()
                .executeJs(
                        MODULE + ".then(module => module.attach(this, $0, $1, $2, $3))",
                        backupKey,
                        path,
                        file.text(),
                        String.valueOf(version));
    }

    /// Reports a file of which the browser has unsaved text, if there is one.
    static void findUnsaved(Component page, String backupKey, Consumer<String> found) {
        page.getElement()
                .executeJs("return " + MODULE + ".then(module => module.findUnsaved($0))", backupKey)
                .then(String.class, path -> {
                    if (!path.isEmpty()) {
                        found.accept(path);
                    }
                });
    }

    String path() {
        return path;
    }

    long version() {
        return version;
    }

    /// Stores the text, and returns its version, or an empty string if it was not stored.
    @ClientCallable
    String save(String text) {
        Optional<Long> saved = saver.apply(new DraftFile(path, text, version));
        saved.ifPresent(stored -> version = stored);
        return saved.map(String::valueOf).orElse(NOT_SAVED);
    }

    /// Stores a text that the browser kept from an earlier visit, unless the file has changed since.
    @ClientCallable
    String restore(String text, String baseVersion) {
        version = Long.parseLong(baseVersion);
        return save(text);
    }

    /// Saves the text in the browser over a version that somebody else has stored.
    void overwrite(long storedVersion) {
        version = storedVersion;
        getElement().executeJs(MODULE + ".then(() => this.editor.save())");
    }

    /// Drops the text that the browser keeps of this file. It also works if the editor is closed in the same
    /// request.
    void discardUnsaved() {
        getUI().ifPresent(ui -> ui.getPage().executeJs(MODULE + ".then(module => module.discard($0))", path));
    }

    void mark(List<LintReport.Item> findings) {
        var markers = JsonNodeFactory.instance.arrayNode();
        findings.stream()
                .filter(finding -> finding.file().equals(path) && finding.line() > 0)
                .forEach(finding ->
                        markers.addObject().put("line", finding.line()).put("error", finding.blocksPublishing()));
        getElement().executeJs(MODULE + ".then(() => this.editor.mark(JSON.parse($0)))", markers.toString());
    }

    /// Moves the focus and the cursor to a line, and selects the value if it is there.
    void goTo(int line, String value) {
        getElement().executeJs(MODULE + ".then(() => this.editor.goTo($0, $1))", line, value);
    }
}
