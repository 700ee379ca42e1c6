package io.faultline.launcher;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/// The download script of `faultline.cmd`, in PowerShell 7.
@NullMarked
@Tag("long")
class PowerShellJdkDownloadTest extends AbstractJdkDownload {

    PowerShellJdkDownloadTest() throws IOException {}

    @BeforeEach
    void actAsWindows() {
        assumeTrue(Programs.find("pwsh").isPresent(), "PowerShell 7 (pwsh) is not installed.");
        settings.put("USERPROFILE", home.toString());
        settings.put("PROCESSOR_ARCHITECTURE", "AMD64");
        settings.put("POWERSHELL_TELEMETRY_OPTOUT", "1");
    }

    @Override
    ProcessBuilder script() {
        return new ProcessBuilder("pwsh", "-NoProfile", "-NonInteractive", "-File", ".mvn/jdk/install.ps1");
    }

    @Override
    byte[] archive(String javaVersion) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (String name : List.of("release", "bin/java.exe", "bin/javac.exe")) {
                zip.putNextEntry(new ZipEntry("jdk/" + name));
                zip.write(("JAVA_VERSION=\"" + javaVersion + "\"\r\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
