package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Paragraph;

/// Opens the glossary without leaving the lab.
final class GlossaryLink extends Paragraph {
    GlossaryLink() {
        super(new Anchor("/glossary", "Glossary (new tab)", AnchorTarget.BLANK));
    }
}
