package io.faultline.bench;

import io.faultline.bench.windows.CommandResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;

/// The files and programs that `bench windows` needs, with their major versions.
@NullMarked
record WindowsPrerequisites(Path archive, Path wine, int wineVersion, Path jdk, int javaVersion) {
    /// Under Wine 8, Java crashes when it lists the network interfaces.
    private static final int OLDEST_WINE = 10;

    private static final int OLDEST_JAVA = 24;

    /// Reads and checks the options.
    ///
    /// @throws MissingProgramException with a line for each prerequisite that is missing
    static WindowsPrerequisites of(Options options) throws IOException {
        Path archive = Path.of(options.value("--archive").orElse(""));
        Path jdk = Path.of(options.value("--jdk").orElse(""));
        Path wine = options.value("--wine").map(Path::of).orElseGet(WindowsPrerequisites::wineOnPath);
        int wineVersion = readWineVersion(wine.toAbsolutePath());
        int javaVersion = readJavaVersion(jdk);
        List<String> missing = new ArrayList<>();
        if (!isPortableZip(archive)) {
            missing.add("--archive ZIP: the portable zip, which ./faultline package writes to target/dist."
                    + describe(archive, 0));
        }
        if (javaVersion < OLDEST_JAVA) {
            missing.add("--jdk DIR: an unpacked JDK or JRE " + OLDEST_JAVA + " or newer for Windows x64, with"
                    + " bin/java.exe (see https://adoptium.net)." + describe(jdk, javaVersion));
        }
        if (wineVersion < OLDEST_WINE) {
            missing.add("--wine FILE, or wine on the PATH: Wine " + OLDEST_WINE + " or newer, with wineserver beside it"
                    + " (on Debian 13: apt-get install wine wine64)." + describe(wine, wineVersion));
        }
        if (!missing.isEmpty()) {
            throw new MissingProgramException("This benchmark needs:\n  " + String.join("\n  ", missing));
        }
        return new WindowsPrerequisites(archive, wine.toAbsolutePath(), wineVersion, jdk, javaVersion);
    }

    boolean needsConversion() {
        return javaVersion == OLDEST_JAVA;
    }

    private static String describe(Path given, int version) {
        if (given.toString().isEmpty()) {
            return "";
        }
        String problem = Files.exists(given) ? "does not match this" : "does not exist";
        return " '" + given + "' " + (version > 0 ? "is version " + version : problem) + ".";
    }

    private static Path wineOnPath() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> new File(folder, "wine"))
                .filter(File::canExecute)
                .map(File::toPath)
                .findFirst()
                .orElse(Path.of(""));
    }

    private static boolean isPortableZip(Path archive) {
        try (var zip = new ZipFile(archive.toFile())) {
            List<String> names = zip.stream().map(ZipEntry::getName).toList();
            return names.stream().anyMatch(name -> name.matches("[^/]+/faultline\\.jar"))
                    && names.stream().noneMatch(name -> name.matches("[^/]+/runtime/.*"));
        } catch (IOException _) {
            return false;
        }
    }

    private static int readWineVersion(Path wine) throws IOException {
        if (!Stream.of(wine, wine.resolveSibling("wineserver"))
                .allMatch(program -> Files.isRegularFile(program) && Files.isExecutable(program))) {
            return 0;
        }
        var result = CommandResult.of(new ProcessBuilder(wine.toString(), "--version"));
        return numberAfter("wine-", String.join("\n", result.output()));
    }

    private static int readJavaVersion(Path jdk) throws IOException {
        return Files.exists(jdk.resolve("bin/java.exe")) && Files.exists(jdk.resolve("release"))
                ? numberAfter("JAVA_VERSION=\"", Files.readString(jdk.resolve("release")))
                : 0;
    }

    /// Returns 0 if the text has no such number.
    private static int numberAfter(String prefix, String text) {
        var number = Pattern.compile(Pattern.quote(prefix) + "(\\d{1,4})").matcher(text);
        return number.find() ? Integer.parseInt(number.group(1)) : 0;
    }
}
