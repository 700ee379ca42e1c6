package io.faultline.ui.fabric;

import com.vaadin.flow.component.Focusable;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.dependency.JsModule;
import com.vaadin.flow.shared.Registration;
import io.faultline.ui.fabric.view.ConsoleView;
import io.faultline.ui.fabric.view.EntryView;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The console: `<command-line>`. It echoes a line at once and waits for its entry in the view.
@Tag("command-line")
@JsModule("./command-line/command-line.ts")
public class CommandLine extends LiveElement<ConsoleView> implements Focusable<CommandLine> {

    /// Says how a line may go on.
    @FunctionalInterface
    public interface Completer {

        /// Whole texts of the line, best first; none when nothing fits.
        List<Choice> completions(String text, int caret);
    }

    /// A completed line, and whether the new word is a command that Windows does not have.
    public record Choice(String line, boolean simulatorOnly) {}

    /// Adds to the output, and takes away its oldest; the rest is neither sent nor compared.
    ///
    /// @param prompt as in [ConsoleView]
    /// @param waits  as there
    /// @param fresh  by numbers above all that were there
    /// @param gone   numbers of what is no longer kept
    public void append(String prompt, @Nullable String waits, SortedMap<Long, EntryView> fresh, Collection<Long> gone) {
        ObjectNode entries = ViewJson.empty();
        gone.forEach(number -> entries.putNull(Long.toString(number)));
        fresh.forEach((number, entry) -> entries.set(Long.toString(number), ViewJson.of(entry)));
        ObjectNode patch = ViewJson.empty();
        patch.put("prompt", prompt);
        patch.put("waits", waits); // null takes it away
        patch.set("entries", entries);
        change(patch);
    }

    public Registration onLine(Consumer<String> listener) {
        return hear("fl-line", LineDetail.class, detail -> listener.accept(detail.text()));
    }

    /// Gives a line back that is not finished, to go on in its next one.
    public void goOn(String text) {
        getElement().callJsFunction("goOn", text);
    }

    public Registration onComplete(Completer completer) {
        return hear("fl-complete", Question.class, question -> {
            ArrayNode list = ViewJson.empty().arrayNode();
            ArrayNode marked = ViewJson.empty().arrayNode();
            for (Choice choice : completer.completions(question.text(), question.caret())) {
                list.add(choice.line());
                if (choice.simulatorOnly()) {
                    marked.add(choice.line());
                }
            }
            getElement()
                    .executeJs(
                            "this.completions($0, JSON.parse($1), JSON.parse($2))",
                            question.id(),
                            list.toString(),
                            marked.toString());
        });
    }

    /// Ctrl+C while a line has not come back. The element keeps that key to itself, so it is heard on its way there.
    public Registration onStop(Runnable listener) {
        getElement().executeJs("""
                this.addEventListener('keydown', event => {
                  if (event.ctrlKey && event.key.toLowerCase() === 'c' && this.view?.waits && !String(getSelection())) {
                    this.dispatchEvent(new CustomEvent('fl-stop'));
                  }
                }, true);""");
        return getElement().addEventListener("fl-stop", event -> listener.run());
    }

    record LineDetail(String text) {}

    record Question(String text, int caret, int id) {}
}
