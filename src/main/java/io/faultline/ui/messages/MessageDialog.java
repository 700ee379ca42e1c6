package io.faultline.ui.messages;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.dom.Element;
import io.faultline.course.live.MessageText;
import java.util.Optional;
import java.util.function.Function;

/// Asks for the text of a message. Its field is a native one, which every route can show.
@StyleSheet("messages.css")
public final class MessageDialog extends Dialog {

    /// Far above the limit of a message, so that a longer pasted text is refused with a reason and not cut off.
    private static final int MAX_INPUT_LENGTH = 20 * MessageText.MAX_LENGTH;

    private final Element text = new Element("textarea");

    /// Creates the dialog.
    ///
    /// @param send returns why the text was refused; empty closes the dialog
    public MessageDialog(String title, String label, String verb, Function<String, Optional<String>> send) {
        addClassName("message-dialog");
        setHeaderTitle(title);
        setWidth("520px");
        setCloseOnOutsideClick(false);
        text.setAttribute("rows", "4").setAttribute("maxlength", String.valueOf(MAX_INPUT_LENGTH));
        text.addPropertyChangeListener("value", "change", _ -> {});
        text.executeJs("requestAnimationFrame(() => this.focus())");
        var field = new NativeLabel(label);
        field.addClassName("message-field");
        field.getElement().appendChild(text);
        var problem = new Paragraph();
        problem.addClassName("message-problem");
        problem.getElement().setAttribute("role", "alert");
        add(field, problem);

        var close = new NativeButton("Close", _ -> close());
        close.addClassName("btn");
        var submit = new NativeButton(verb, _ -> {
            if (isOpened()) { // A double click sends once.
                send.apply(text.getProperty("value", "")).ifPresentOrElse(problem::setText, this::close);
            }
        });
        submit.addClassNames("btn", "primary");
        getFooter().add(close, submit);
    }

    void setMessage(String message) {
        text.setProperty("value", message);
    }
}
