package io.faultline.ui.shell.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.SpringBrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.Application;
import io.faultline.course.classes.JoinCode;
import io.faultline.course.enrollment.Joining;
import io.faultline.ui.shell.start.StartView;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The learner's way in without a browser: each answer stands beside its field.
@SpringBootTest(
        classes = Application.class,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:desk-views;DB_CLOSE_DELAY=-1"})
@ViewPackages(classes = {JoinView.class, StartView.class})
@Tag("long")
@Tag("essential")
class JoinViewTest extends SpringBrowserlessTest {

    @Autowired
    private JdbcClient sql;

    private String code = "";

    @BeforeEach
    void readTheCode() {
        code = sql.sql("select join_code from course_class order by id")
                .query(String.class)
                .list()
                .getFirst();
        navigate("join", JoinView.class);
    }

    @Test
    void anUnknownCodeIsToldAtTheCode() {
        join("ZZZ-ZZZ", "Ada");
        assertThat(field("Class code").getErrorMessage()).startsWith("No class has this code.");
        assertThat(field("Your name").isInvalid()).isFalse();
    }

    @Test
    void aNameWithoutALetterIsRefusedAtItsField() {
        join("ZZZ-ZZZ", "Nobody");
        assertThat(field("Class code").isInvalid()).isTrue();

        join(code, "12");

        assertThat(field("Your name").isInvalid()).isTrue();
        assertThat(field("Your name").getErrorMessage()).contains("The name must contain at least one letter.");
    }

    @Test
    void emptyFieldsAreBothTold() {
        join("", " ");
        assertThat(List.of(field("Class code"), field("Your name"))).allMatch(TextField::isInvalid);
    }

    @Test
    void aTakenNameOffersTheKeyInstead(@Autowired Joining joining) {
        joining.join(code, "Bo", "127.0.0.1");
        join(new JoinCode(code).printed().toLowerCase(), "BO");
        assertThat(field("Your name").getErrorMessage()).startsWith("This name is already used in this class.");
        test(find(NativeButton.class)
                        .withText("Sign in with my recovery phrase")
                        .single())
                .click();
        assertThat(field("Class code").getValue())
                .isEqualTo(new JoinCode(code).printed().toLowerCase());
        assertThat(field("Recovery phrase").getValue()).isEmpty();
    }

    @Test
    void threeWordsAreNoKeyAndAWrongKeySaysNotWhatIsWrong() {
        test(find(NativeButton.class).withText("I have a recovery phrase").single())
                .click();
        field("Class code").setValue(code);
        field("Your name").setValue("Ada");
        field("Recovery phrase").setValue("one two three");
        press("Sign in");
        assertThat(field("Recovery phrase").getErrorMessage())
                .isEqualTo("A recovery phrase has four words. You entered 3.");
        field("Recovery phrase").setValue("one two three four");
        press("Sign in");
        assertThat(field("Recovery phrase").getErrorMessage()).contains("Check all three");
    }

    private void join(String typedCode, String name) {
        field("Class code").setValue(typedCode);
        field("Your name").setValue(name);
        press("Join");
    }

    private void press(String button) {
        test(find(NativeButton.class).withText(button).single()).click();
    }

    private TextField field(String label) {
        return find(TextField.class)
                .withCondition(field -> label.equals(field.getLabel()))
                .single();
    }
}
