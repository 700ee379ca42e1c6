package io.faultline.ui.field;

import com.vaadin.flow.component.textfield.TextField;
import io.faultline.typed.Typed;
import java.util.List;
import java.util.function.Function;

/// A free-text field that offers common values in the browser's own suggestion list.
public final class SuggestionField<T> extends TypedField<T> {

    /// The text field creates its `input` element when it first renders.
    private static final String ATTACH_SUGGESTIONS = """
            customElements.whenDefined(this.localName).then(() => this.updateComplete).then(() => {
              this.querySelector('datalist')?.remove();
              const list = document.createElement('datalist');
              list.id = this.inputElement.id + '-suggestions';
              list.append(...$0.split('\\n').map(value => new Option('', value)));
              this.append(list);
              this.inputElement.setAttribute('list', list.id);
            })""";

    private final Function<String, Typed<T>> parser;
    private final Function<T, String> formatter;

    /// Creates an empty field.
    ///
    /// @param formatter must return a text that the parser reads as the same value
    public SuggestionField(
            String label, Function<String, Typed<T>> parser, Function<T, String> formatter, List<String> suggestions) {
        super(label);
        this.parser = parser;
        this.formatter = formatter;
        suggest(this, suggestions);
    }

    /// Adds the browser's suggestion list to any text field.
    public static void suggest(TextField field, List<String> suggestions) {
        field.addAttachListener(_ -> field.getElement().executeJs(ATTACH_SUGGESTIONS, String.join("\n", suggestions)));
    }

    /// Runs the listener when the user finishes an edit: on Enter, on picking a suggestion, or on leaving the field.
    public void addCommitListener(Runnable listener) {
        getElement().addEventListener("change", _ -> listener.run());
    }

    @Override
    Typed<T> typed(String text) {
        return parser.apply(text);
    }

    @Override
    String shown(T value) {
        return formatter.apply(value);
    }
}
