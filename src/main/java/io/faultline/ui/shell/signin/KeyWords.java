package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Span;
import io.faultline.account.credentials.ReturnKey;
import io.faultline.ui.shell.CopyButton;

/// A return key, large, with a button that copies it and others beside it.
final class KeyWords extends Div {

    private final OrderedList words = new OrderedList();

    KeyWords(ReturnKey key, Component... buttons) {
        addClassName("key-words");
        words.getElement().setAttribute("aria-label", "Recovery phrase").setAttribute("tabindex", "-1");
        key.words().forEach(word -> words.add(new ListItem(word)));
        var copied = new Span();
        copied.addClassName("dim");
        copied.getElement().setAttribute("role", "status");
        var act = new Div(buttons);
        act.addClassName("act");
        var copy = new CopyButton(key.printed(), copied, "write it down instead");
        copy.addClassName("big");
        act.add(copy, copied);
        add(words, act);
    }

    /// They are heard before anything that leads away from them.
    void readFirst() {
        words.getElement().executeJs("this.focus({preventScroll: true})");
    }
}
