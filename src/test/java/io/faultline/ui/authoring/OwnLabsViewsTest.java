package io.faultline.ui.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.SpringBrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.Application;
import io.faultline.account.FirstInstructor;
import io.faultline.account.Person;
import io.faultline.account.Role;
import io.faultline.authoring.DraftFile;
import io.faultline.authoring.LabDrafts;
import io.faultline.ui.shell.MainLayout;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;

/// The pages of own labs without a browser. It shares the application context of `DeskViewsTest`.
@SpringBootTest(
        classes = Application.class,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:desk-views;DB_CLOSE_DELAY=-1"})
@ViewPackages(classes = {OwnLabsView.class, MainLayout.class})
@Tag("long")
class OwnLabsViewsTest extends SpringBrowserlessTest {

    @Autowired
    private FirstInstructor instructor;

    @Autowired
    private LabDrafts drafts;

    @BeforeEach
    void signIn() {
        var person = new Person(instructor.id(), "instructor", Role.INSTRUCTOR);
        SecurityContextHolder.getContext()
                .setAuthentication(new UsernamePasswordAuthenticationToken(
                        person, "", List.of(new SimpleGrantedAuthority("ROLE_INSTRUCTOR"))));
    }

    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void aConflictKeepsBothVersionsAndADeletedLabIsRestored() {
        UI.getCurrent().navigate(OwnLabsView.ROUTE);
        click("Copy a lab…");
        find(TextField.class).single().setValue("Our lab");
        click("Create copy");
        String id = drafts.list().getFirst().id();
        DraftFile file = drafts.read(id, "lab.yaml");
        drafts.save(id, new DraftFile(file.path(), file.text() + "# theirs\n", file.version()));

        DraftTextEditor editor = find(DraftTextEditor.class).single();
        assertThat(editor.save("# mine")).isEmpty();
        assertThat(editor.save("# mine, continued")).isEmpty();
        click("Keep both…");
        click("Save file");
        assertThat(drafts.read(id, "lab.yaml").text()).endsWith("# theirs\n");
        assertThat(drafts.read(id, "lab-mine.yaml").text()).isEqualTo("# mine, continued");

        UI.getCurrent().navigate(OwnLabsView.ROUTE);
        click("Delete…");
        click("Delete lab");
        assertThat(find(Anchor.class).withText("Our lab").all()).isEmpty();
        click("Restore");
        assertThat(find(Anchor.class).withText("Our lab").all()).hasSize(1);
    }

    private void click(String label) {
        test(find(NativeButton.class).withText(label).single()).click();
    }
}
