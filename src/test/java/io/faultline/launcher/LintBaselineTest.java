package io.faultline.launcher;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which files the linters treat as new.
class LintBaselineTest {

    private static final String ORIGINAL_SHA_256 = "58892cb227e3b7bdaab6555105aa17530b7ffdf63a5b5435375be24a52640d52";
    private static final String MAIN = "src/main/java/";

    private final LintFixture project;

    LintBaselineTest(@TempDir Path root) {
        project = new LintFixture(root);
    }

    @Test
    void theBaselineOnlyShrinks() throws Exception {
        var entries = Files.readAllLines(LintFixture.TOOLS.file(".lint/baseline.txt")).stream()
                .map(line -> line.replaceFirst("^# *", "") + "\n")
                .collect(joining());
        var digest = MessageDigest.getInstance("SHA-256").digest(entries.getBytes(StandardCharsets.UTF_8));
        assertThat(HexFormat.of().formatHex(digest))
                .as("Do not add, change or delete lines of .lint/baseline.txt. To remove a file from the baseline,"
                        + " put # before its line. A moved file needs no change.")
                .isEqualTo(ORIGINAL_SHA_256);
    }

    @Test
    void unlistedSourcesAreNewUnlessGenerated() throws Exception {
        project.writeBaseline(MAIN + "a/Old.java", MAIN + "a/Deleted.java");
        create(MAIN + "a/Old.java", MAIN + "a/New.java", "src/test/java/a/NewTest.java");
        create("frontend/a/new.ts", "frontend/generated/index.ts");
        assertThat(newFiles())
                .containsExactly("frontend/a/new.ts", MAIN + "a/New.java", "src/test/java/a/NewTest.java");
    }

    @Test
    void movedFilesStayInTheBaseline() throws Exception {
        project.writeBaseline(MAIN + "a/Row.java", MAIN + "b/Row.java", "frontend/a/view.ts");
        create(MAIN + "a/inner/Row.java", MAIN + "c/Row.java", "frontend/b/view.ts");
        assertThat(newFiles()).isEmpty();
    }

    @Test
    void sharingTheNameOfAnExistingFileIsNoMove() throws Exception {
        project.writeBaseline(MAIN + "a/Row.java");
        create(MAIN + "a/Row.java", MAIN + "b/Row.java");
        assertThat(newFiles()).containsExactly(MAIN + "b/Row.java");
    }

    @Test
    void onlyTheNearestFileReplacesAMovedOne() throws Exception {
        project.writeBaseline(MAIN + "b/Row.java");
        create(MAIN + "a/Row.java", MAIN + "b/inner/Row.java");
        assertThat(newFiles()).containsExactly(MAIN + "a/Row.java");
    }

    @Test
    void equallyNearFilesAreAllNew() throws Exception {
        project.writeBaseline(MAIN + "a/Row.java");
        create(MAIN + "b/Row.java", MAIN + "c/Row.java");
        assertThat(newFiles()).containsExactly(MAIN + "b/Row.java", MAIN + "c/Row.java");
    }

    @Test
    void aDeletedMainFileDoesNotExemptATestFile() throws Exception {
        project.writeBaseline(MAIN + "a/Row.java");
        create("src/test/java/a/Row.java");
        assertThat(newFiles()).containsExactly("src/test/java/a/Row.java");
    }

    @Test
    void packageInfoMovesOnlyWithItsPackageName() throws Exception {
        project.writeBaseline(MAIN + "a/package-info.java", MAIN + "deleted/package-info.java");
        create(MAIN + "outer/a/package-info.java", MAIN + "b/package-info.java");
        assertThat(newFiles()).containsExactly(MAIN + "b/package-info.java");
    }

    @Test
    void aCommentedOutEntryExemptsNothing() throws Exception {
        project.writeBaseline("# " + MAIN + "a/Row.java", MAIN + "deleted/Row.java", "# " + MAIN + "a/Cell.java");
        create(MAIN + "a/Row.java", MAIN + "b/Cell.java");
        assertThat(newFiles()).containsExactly(MAIN + "a/Row.java", MAIN + "b/Cell.java");
    }

    private void create(String... paths) throws Exception {
        for (var path : paths) {
            project.write(path, "");
        }
    }

    private List<String> newFiles() throws Exception {
        return LintBaseline.newFiles(new Project(project.root()));
    }
}
