package io.faultline.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Compiles what has changed, and runs the program that regenerates the pictures and the sample decision record.
final class ScreensCommand {
    private ScreensCommand() {}

    /// Returns the exit code.
    static int run(Project project, List<String> arguments) throws IOException {
        if (!arguments.isEmpty()) {
            throw new LauncherException(
                    "Unknown arguments: " + String.join(" ", arguments) + ". Usage: faultline screens");
        }
        Path browser = TestPrograms.findOrInstallBrowser()
                .orElseThrow(() -> new LauncherException("Install Chromium, Chrome or Edge to take the screenshots."));
        var build = new DevBuild(project, new Progress());
        build.update(true);
        Path folder = project.file(DevBuild.FOLDER);
        String classPath = String.join(
                File.pathSeparator,
                folder.resolve("test-classes").toString(),
                folder.resolve("classes").toString(),
                Files.readString(folder.resolve("test-class-path.txt")));
        return Programs.run(project.process(List.of(
                Programs.jdkTool("java"),
                "-Djava.awt.headless=true",
                "-Dfaultline.chromium=" + browser,
                "-Dfaultline.classPath=" + build.classPathOptions(),
                "@" + Programs.writeArguments(project.target("screens.options"), List.of("-cp", classPath)),
                "io.faultline.journeys.Screens")));
    }
}
