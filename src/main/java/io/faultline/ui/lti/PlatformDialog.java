package io.faultline.ui.lti;

import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.lti.PlatformSettings;
import io.faultline.lti.PlatformSettings.Field;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/// The form that registers a platform or changes its registration.
final class PlatformDialog extends Dialog {

    private final Map<Field, TextField> fields = new EnumMap<>(Field.class);
    private final Div form = new Div();

    /// @param save returns the errors; none on success
    PlatformDialog(
            Optional<PlatformSettings> existing, Function<PlatformSettings, Map<Field, String>> save, Runnable saved) {
        setHeaderTitle(existing.isPresent() ? "Edit platform" : "Register platform");
        setCloseOnOutsideClick(false);
        form.addClassName("platform-form");
        PlatformSettings settings =
                existing.orElse(new PlatformSettings("", "", "", List.of(), "", "", "", List.of(), ""));
        addField(Field.NAME, "Name", settings.name(), "Shown to instructors.");
        addField(Field.ISSUER, "Issuer", settings.issuer(), "In Moodle: Platform ID");
        addField(Field.CLIENT_ID, "Client ID", settings.clientId(), "");
        addField(
                Field.DEPLOYMENT_IDS,
                "Deployment IDs",
                String.join(", ", settings.deploymentIds()),
                "Separate several with commas.");
        addField(Field.KEY_SET_URL, "Key set URL", settings.keySetUrl(), "In Moodle: Public keyset URL");
        addField(Field.TOKEN_URL, "Token URL", settings.tokenUrl(), "In Moodle: Access token URL");
        addField(
                Field.AUTHORIZATION_URL,
                "Authorization URL",
                settings.authorizationUrl(),
                "In Moodle: Authentication request URL");
        addField(
                Field.OTHER_ORIGINS,
                "Other sites (optional)",
                String.join(", ", settings.otherOrigins()),
                "Needed if rosters or grades are on another host than the URLs above.");
        addField(
                Field.TOKEN_AUDIENCE,
                "Token audience (optional)",
                settings.tokenAudience(),
                "Needed if the platform names one, as Brightspace does. The default is the token URL.");
        add(form);
        var cancel = new NativeButton("Cancel", _ -> close());
        cancel.addClassName("btn");
        var submit = new NativeButton(existing.isPresent() ? "Save" : "Register", _ -> {
            Map<Field, String> errors = save.apply(entered());
            showErrors(errors);
            if (errors.isEmpty()) {
                close();
                saved.run();
            }
        });
        submit.addClassNames("btn", "primary");
        getFooter().add(cancel, submit);
        field(Field.NAME).setAutofocus(true);
    }

    private void addField(Field key, String label, String value, String help) {
        var field = new TextField(label);
        field.setValue(value);
        field.setHelperText(help);
        field.setManualValidation(true);
        field.setWidthFull();
        fields.put(key, field);
        form.add(field);
    }

    private PlatformSettings entered() {
        return new PlatformSettings(
                field(Field.NAME).getValue(),
                field(Field.ISSUER).getValue(),
                field(Field.CLIENT_ID).getValue(),
                PlatformSettings.split(field(Field.DEPLOYMENT_IDS).getValue()),
                field(Field.AUTHORIZATION_URL).getValue(),
                field(Field.TOKEN_URL).getValue(),
                field(Field.KEY_SET_URL).getValue(),
                PlatformSettings.split(field(Field.OTHER_ORIGINS).getValue()),
                field(Field.TOKEN_AUDIENCE).getValue());
    }

    private void showErrors(Map<Field, String> errors) {
        fields.forEach((key, field) -> {
            field.setErrorMessage(errors.getOrDefault(key, ""));
            field.setInvalid(errors.containsKey(key));
        });
        fields.values().stream().filter(TextField::isInvalid).findFirst().ifPresent(TextField::focus);
    }

    private TextField field(Field key) {
        return Objects.requireNonNull(fields.get(key));
    }
}
