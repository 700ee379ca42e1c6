package io.faultline.bench.windows;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Lets an unpacked archive start on Java 24. Only version numbers and JVM options change, so a call of an API that is
/// new in Java 25 fails when it is reached.
public final class Java24Conversion {
    private static final int MAJOR_VERSION_OFFSET = 6;
    private static final String OPTIONS = "-XX:+IgnoreUnrecognizedVMOptions\n-XX:+UnlockExperimentalVMOptions\n";

    private Java24Conversion() {}

    /// Converts the jar, the options files and the version that `runtime` reports to the start script.
    ///
    /// @return the number of classes that were changed
    public static int apply(Path home) throws IOException {
        for (String name : List.of("cli.options", "server.options")) {
            Files.writeString(home.resolve(name), OPTIONS + Files.readString(home.resolve(name)));
        }
        Path release = home.resolve("runtime/release");
        Files.writeString(release, Files.readString(release).replace("JAVA_VERSION=\"24", "JAVA_VERSION=\"25"));
        return convertJar(home.resolve("faultline.jar"));
    }

    private static int convertJar(Path jar) throws IOException {
        Path converted = jar.resolveSibling("converted.jar");
        int changed = 0;
        try (var source = new ZipFile(jar.toFile());
                var target = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(converted)))) {
            for (ZipEntry entry : Collections.list(source.entries())) {
                byte[] content;
                try (var in = source.getInputStream(entry)) {
                    content = in.readAllBytes();
                }
                var header = ByteBuffer.wrap(content);
                if (entry.getName().endsWith(".class")
                        && header.getShort(MAJOR_VERSION_OFFSET) == ClassFile.JAVA_25_VERSION) {
                    header.putShort(MAJOR_VERSION_OFFSET, (short) ClassFile.JAVA_24_VERSION);
                    changed++;
                }
                store(target, entry.getName(), content);
            }
        }
        Files.move(converted, jar, StandardCopyOption.REPLACE_EXISTING);
        return changed;
    }

    /// Adds an entry without compression, which Spring Boot requires for nested jars.
    private static void store(ZipOutputStream target, String name, byte[] content) throws IOException {
        var checksum = new CRC32();
        checksum.update(content);
        var entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        target.putNextEntry(entry);
        target.write(content);
    }
}
