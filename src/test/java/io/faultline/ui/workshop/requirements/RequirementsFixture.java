package io.faultline.ui.workshop.requirements;

import static io.faultline.ui.advisor.FormInputs.scenario;
import static io.faultline.ui.workshop.flow.FlowStep.REQUIREMENTS;

import com.vaadin.flow.component.BlurNotifier;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.FocusNotifier;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Scenario;
import io.faultline.testing.Screens;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import java.util.Optional;
import org.springframework.context.ApplicationContext;

/// Operates the inputs of the Requirements step and its dialogs by their IDs.
abstract class RequirementsFixture extends FlowFixture {

    RequirementsFixture(ApplicationContext beans) {
        super(beans);
    }

    final SimulatedBrowser open(String yaml) {
        return enterHardware(advisor(scenario(yaml), REQUIREMENTS));
    }

    static Scenario given(SimulatedBrowser browser) {
        return state(browser).inputs().given();
    }

    /// Returns the last component with an ID, which is the one in the topmost dialog.
    static <C extends Component> C find(SimulatedBrowser browser, Class<C> type, String id) {
        return browser.onView(
                Component.class,
                _ -> Screens.all(UI.getCurrent(), type).stream()
                        .filter(component -> component.getId().equals(Optional.of(id)))
                        .toList()
                        .getLast());
    }

    static TextField field(SimulatedBrowser browser, String id) {
        return find(browser, TextField.class, id);
    }

    static TextField type(SimulatedBrowser browser, String id, String text) {
        TextField field = field(browser, id);
        act(browser, _ -> field.setValue(text));
        return field;
    }

    static void check(SimulatedBrowser browser, String id, boolean selected) {
        Checkbox box = find(browser, Checkbox.class, id);
        act(browser, _ -> box.setValue(selected));
    }

    static void focus(SimulatedBrowser browser, TextField field) {
        act(browser, _ -> ComponentUtil.fireEvent(field, new FocusNotifier.FocusEvent<>(field, true)));
    }

    static void blur(SimulatedBrowser browser, TextField field) {
        act(browser, _ -> ComponentUtil.fireEvent(field, new BlurNotifier.BlurEvent<>(field, true)));
    }

    /// Returns the text of a field with the unit that is shown after it.
    static String shown(TextField field) {
        Component unit = field.getSuffixComponent();
        return field.getValue() + (unit.isVisible() ? " " + unit.getElement().getText() : "");
    }
}
