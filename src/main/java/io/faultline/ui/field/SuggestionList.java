package io.faultline.ui.field;

import com.vaadin.flow.component.textfield.TextField;
import java.util.List;

/// Offers common values for a text field in the browser's own suggestion list.
public final class SuggestionList {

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

    private SuggestionList() {}

    public static void attach(TextField field, List<String> suggestions) {
        field.addAttachListener(_ -> field.getElement().executeJs(ATTACH_SUGGESTIONS, String.join("\n", suggestions)));
    }
}
