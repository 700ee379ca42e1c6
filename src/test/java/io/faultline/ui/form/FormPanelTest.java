package io.faultline.ui.form;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.component.textfield.TextField;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormPanelTest {
    private static final FieldSpec<String> NAME = FormFields.text("name", "Name");
    private static final FieldSpec<Boolean> MORE = FormFields.checkBox("more", "More");
    private static final FieldSpec<Integer> COUNT =
            FormFields.integer("count", "Count", 1, 4).visibleWhen(values -> values.get(MORE));
    private static final FieldSpec<String> DISK = FormFields.dropDown(
            "disk", "Disk", values -> FieldOption.all(List.of(values.get(NAME) + ".vhdx"), text -> text));

    private final FormPanel panel = new FormPanel(
            FormSpec.paged().page("Name", NAME, MORE).page("Count", COUNT).page("Disk", DISK));
    private final TextField name = (TextField) control(NAME);

    @Test
    void aBlankFieldShowsItsErrorOnlyWhenTheUserContinues() {
        assertThat(name.isInvalid()).isFalse();
        panel.next();
        assertThat(name.isVisible()).isTrue();
        assertThat(name.isInvalid()).isTrue();
        assertThat(name.getErrorMessage()).isEqualTo("Enter a value.");
        name.setValue("SQL ");
        assertThat(name.isInvalid()).isFalse();
        assertThat(name.getValue()).as("text is not rewritten during typing").isEqualTo("SQL ");
    }

    @Test
    void aPageWithoutVisibleFieldsIsSkipped() {
        name.setValue("SQL");
        panel.next();
        assertThat(text()).contains("Step 2 of 2: Disk");
        assertThat(((Select<?>) control(DISK)).getValue()).isEqualTo(FieldOption.of("SQL.vhdx", "SQL.vhdx"));
        panel.back();
        ((OptionGroup) control(MORE)).setValue(List.of(true));
        panel.next();
        assertThat(text()).contains("Step 2 of 3: Count");
    }

    @Test
    void validationTurnsToThePageOfTheFirstError() {
        panel.setValues(panel.values().with(NAME, "SQL").with(MORE, true));
        assertThat(panel.validate()).isFalse();
        assertThat(control(COUNT).isVisible()).isTrue();
        assertThat(name.isVisible()).isFalse();
    }

    @Test
    void externalErrorsStayUntilTheNextEditAndNoneIsLost() {
        name.setValue("SQL");
        panel.showErrors(
                List.of(FormError.at(NAME, "Taken."), FormError.at(COUNT, "Hidden."), new FormError("x", "Other.")));
        assertThat(name.getErrorMessage()).isEqualTo("Taken.");
        assertThat(text()).contains("Hidden.\nOther.");
        name.setValue("WEB");
        assertThat(name.isInvalid()).isFalse();
        assertThat(text()).doesNotContain("Hidden.");
    }

    private String text() {
        return panel.getElement().getTextRecursively();
    }

    private Component control(FieldSpec<?> field) {
        return panel.getChildren()
                .filter(child -> field.key().equals(child.getElement().getAttribute("data-field")))
                .findFirst()
                .orElseThrow();
    }
}
