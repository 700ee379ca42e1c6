package io.faultline.ui.lab.pane;

import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.dependency.Uses;
import io.faultline.ui.glossary.GlossaryTerm;
import io.faultline.ui.glossary.TermMarker;
import java.util.regex.Pattern;

/// What a lab says, as its author formatted it.
@Uses(GlossaryTerm.class)
public final class Prose extends Html {
    private static final Pattern TAG_OR_PRODUCT_NAME = Pattern.compile("<(?:[^>\"]++|\"[^\"]*+\")*+>|Hyper-V");
    /// @param safe what labs say is sanitized when they are read
    public Prose(String safe, TermMarker terms) {
        super("<div class=\"prose\">" + keepProductName(CommandCode.format(terms.markHtml(safe))) + "</div>");
    }

    /// Prevents a line break at the hyphen of "Hyper-V".
    private static String keepProductName(String html) {
        return TAG_OR_PRODUCT_NAME
                .matcher(html)
                .replaceAll(found -> found.group().startsWith("<") ? "$0" : "<span class=\"product-name\">$0</span>");
    }
}
