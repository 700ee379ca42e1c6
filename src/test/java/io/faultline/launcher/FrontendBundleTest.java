package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FrontendBundleTest {
    private static final String VIEW = "src/main/java/View.java";
    private static final String BUTTON = "import com.vaadin.flow.component.button.Button;\n";

    private final Path root;

    FrontendBundleTest(@TempDir Path root) throws IOException {
        this.root = root;
        write("pom.xml", "<vaadin.version>25.2.3</vaadin.version>\n");
        write("frontend/map.ts", "one\ntwo\n");
        write(VIEW, BUTTON + "@JsModule(\"./map.ts\")\nclass View {}\n");
    }

    @Test
    void lineEndingsAndFilesOutsideTheBundleDoNotCount() throws IOException {
        String before = fingerprint();
        for (Path file : FileTrees.files(root)) {
            Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));
        }
        write("frontend/generated/index.ts", "generated");
        write("frontend/.DS_Store", "Finder");
        write("src/main/java/Other.java", BUTTON + "import com.vaadin.flow.component.button.ButtonVariant;\n");
        assertThat(fingerprint()).isEqualTo(before);
    }

    @Test
    void eachInputOfTheBundleCounts() throws IOException {
        var fingerprints = new ArrayList<>(List.of(fingerprint()));
        write("frontend/map.ts", "three\n");
        fingerprints.add(fingerprint());
        write(VIEW, BUTTON + "@JsModule(\"./other.ts\")\n");
        fingerprints.add(fingerprint());
        write("src/main/java/Other.java", "import com.vaadin.flow.component.grid.Grid;\n");
        fingerprints.add(fingerprint());
        write("pom.xml", "<vaadin.version>26.0.0</vaadin.version>\n");
        fingerprints.add(fingerprint());
        assertThat(fingerprints).doesNotHaveDuplicates();
    }

    private String fingerprint() throws IOException {
        return new FrontendBundle(new Project(root)).fingerprint();
    }

    private void write(String name, String text) throws IOException {
        FileTrees.write(root.resolve(name), text);
    }
}
