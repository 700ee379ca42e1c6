package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Compares the generated notices and SBOM with the jar.
@Tag("packaged")
class LicensesIT {

    /// Runs Maven, so only `--exhaustive` includes it. A skipped test would fail in CI.
    @TestFactory
    List<DynamicTest> licenses(@TempDir Path folder) {
        return Sweep.of(
                List.of(),
                List.of(
                        DynamicTest.dynamicTest(
                                "every library is in the SBOM and has a license text", LicensesIT::check),
                        DynamicTest.dynamicTest("only a free license passes the build", () -> {
                            buildWithLibrary(folder, "The MIT License");
                            assertThatThrownBy(() ->
                                            buildWithLibrary(folder, "Vaadin Commercial License and Service Terms"))
                                    .hasMessageContaining("forbidden licenses");
                        })));
    }

    /// Runs the license check of a copy of the project that has one more library.
    private static void buildWithLibrary(Path folder, String license) throws IOException {
        String library = "<groupId>example</groupId><artifactId>added</artifactId><version>1</version>";
        FileTrees.write(
                folder.resolve("example/added/1/added-1.pom"),
                "<project><modelVersion>4.0.0</modelVersion>" + library + "<licenses><license><name>" + license
                        + "</name></license></licenses></project>");
        FileTrees.write(folder.resolve("example/added/1/added-1.jar"), "");
        Path pom = Files.writeString(
                folder.resolve("pom.xml"),
                Files.readString(Path.of("pom.xml"))
                        .replaceFirst("(?m)^  <dependencies>", "$0<dependency>" + library + "</dependency>"));
        new Maven(new Project(Path.of("")))
                .build(
                        List.of(
                                "license:add-third-party@free-licenses",
                                "-o",
                                "-f",
                                pom.toString(),
                                "-Dmaven.repo.local.tail=" + folder),
                        "license-check.log",
                        _ -> {});
    }

    private static void check() throws IOException {
        var project = new Project(Path.of(""));
        Path legal = new Maven(project).collectLicenses();
        String notices = Files.readString(legal.resolve("THIRD-PARTY-NOTICES.txt"));
        JsonNode components =
                new JsonMapper().readTree(legal.resolve("faultline.cdx.json")).path("components");
        assertThat(notices).contains("SIL OPEN FONT LICENSE");
        assertThat(legal.resolve("licenses/Apache-2.0.txt")).isNotEmptyFile();
        assertThat(components.toString()).contains("pkg:npm/lit@", "pkg:npm/%40fontsource/ibm-plex-sans@");

        var jars = new ArrayList<String>();
        for (JsonNode component : components) {
            if (component.path("purl").asString().startsWith("pkg:npm/")) {
                continue;
            }
            String name = component.path("name").asString();
            String version = component.path("version").asString();
            jars.add("BOOT-INF/lib/" + name + "-" + version + ".jar");
            assertThat(notices).contains(":" + name + ":" + version);
            if (!component.path("licenses").toString().contains("Apache-2.0")
                    && FileTrees.files(legal.resolve("licenses/" + name + "-" + version))
                            .isEmpty()) {
                var row = Pattern.compile("(?m)^  " + Pattern.quote(name) + " +(\\S+)")
                        .matcher(notices);
                assertThat(row.find())
                        .as("java-libraries.txt has the copyright notice of %s", name)
                        .isTrue();
                assertThat(legal.resolve("licenses/" + row.group(1) + ".txt"))
                        .as("a text that the profile licenses in pom.xml unpacks")
                        .isNotEmptyFile();
            }
        }
        try (var jar = new ZipFile(project.target("faultline.jar").toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .filteredOn(name -> name.matches("BOOT-INF/lib/(?!spring-boot-jarmode).*\\.jar"))
                    .isNotEmpty()
                    .isSubsetOf(jars);
        }
    }
}
