package io.faultline.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The list of Java libraries and their licences is that of the jar.
@Tag("packaged")
class LibrariesIT {

    private static final Path LIST = Path.of("src/main/resources/META-INF/resources/java-libraries.txt");
    private static final Pattern ARTIFACT = Pattern.compile("\\([\\w.-]+:([\\w.-]+):([\\w.-]+) - ");

    @Test
    void everyLibraryInTheJarIsListedWithItsLicence() throws IOException {
        var listed = ARTIFACT.matcher(Files.readString(LIST))
                .results()
                .map(found -> found.group(1) + "-" + found.group(2) + ".jar")
                .toList();
        try (var jar = new ZipFile("target/faultline.jar")) {
            assertThat(jar.stream()
                            .map(entry -> entry.getName())
                            .filter(name -> name.startsWith("BOOT-INF/lib/") && name.endsWith(".jar"))
                            .map(name -> name.substring("BOOT-INF/lib/".length()))
                            .filter(name -> !name.startsWith("spring-boot-jarmode"))) // the packaging adds it
                    .as("libraries that %s does not list; maybe run ./mvnw license:add-third-party", LIST)
                    .isNotEmpty()
                    .isSubsetOf(listed);
        }
    }
}
