package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks out the tracked files as Git for Windows does by default.
@Tag("long")
class WindowsCheckoutTest {

    @Test
    void onlyBatchFilesGetCarriageReturns(@TempDir Path checkout) throws IOException {
        var project = new Project(Path.of(""));
        assumeTrue(Files.exists(project.file(".git")) && Programs.find("git").isPresent(), "This is no Git checkout.");
        var result = Programs.capture(project.process(List.of(
                "git",
                "-c",
                "core.autocrlf=true",
                "-c",
                "core.eol=crlf",
                "checkout-index",
                "--all",
                "--prefix=" + checkout.toString().replace('\\', '/') + "/")));
        assertThat(result.succeeded()).as(result.output()).isTrue();

        var withCarriageReturns = new ArrayList<String>();
        for (Path file : FileTrees.files(checkout)) {
            String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
            if (text.contains("\r\n") && !text.contains("\0")) {
                withCarriageReturns.add(new Project(checkout).nameOf(file));
            }
        }
        assertThat(withCarriageReturns).containsExactly("faultline.cmd", "mvnw.cmd");
    }
}
