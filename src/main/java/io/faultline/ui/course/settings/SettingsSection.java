package io.faultline.ui.course.settings;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;

/// A titled box on the Settings tab.
class SettingsSection extends Section {

    SettingsSection(String title, String explanation) {
        addClassName("settings-section");
        getElement().setAttribute("aria-label", title);
        add(new H4(title), new Paragraph(explanation));
    }

    /// Adds a row of controls.
    final SettingsSection with(Component... controls) {
        var row = new Div(controls);
        row.addClassName("act");
        add(row);
        return this;
    }

    static NativeButton button(String text, Runnable action) {
        var button = new NativeButton(text, _ -> action.run());
        button.addClassName("btn");
        return button;
    }
}
