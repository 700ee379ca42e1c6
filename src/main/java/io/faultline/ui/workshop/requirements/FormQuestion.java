package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.Component;
import java.util.function.BooleanSupplier;
/// One input of the [EnvironmentPanel].
///
/// @param words what the search finds it by, apart from the title of its section
/// @param applies false while another answer makes it pointless

record FormQuestion(String words, Component input, BooleanSupplier applies) {
    FormQuestion(String words, Component input) {
        this(words, input, () -> true);
    }
}
