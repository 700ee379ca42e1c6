package io.faultline.ui.manual;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.StringUtils;

/// Finds the manual's files in the jar. Files are named by their path in the source tree, as links name them.
final class ManualFiles {
    static final String INDEX = "src/docs/README.md";

    private ManualFiles() {}

    /// Returns the address of a page, such as `/help/labs` for `labs/README.md`.
    static String pageAddress(String source) {
        return ("/help/" + source.replaceFirst("^(src/)?docs/", "")).replaceFirst("(/README)?\\.md$|/$", "");
    }

    static String fileAddress(String source) {
        return "/help/files/" + resourceName(source) + (isExampleFolder(source) ? ".zip" : "");
    }

    /// Returns the file that a relative link names, without the link's fragment.
    static String resolve(String source, String link) {
        String path = link.replaceFirst("/?(#.*)?$", "");
        return path.isEmpty() ? source : StringUtils.cleanPath(StringUtils.applyRelativePath(source, path));
    }

    static String readText(String source) {
        return new String(read(new ClassPathResource(resourceName(source))), StandardCharsets.UTF_8);
    }

    /// Reads an image or a download; an example folder becomes a zip file. The lab library is never offered,
    /// because it holds the solutions.
    static Optional<byte[]> readAttachment(String source) {
        if (source.startsWith("labs/") || (source.endsWith(".md") && !source.startsWith("src/docs/examples/"))) {
            return Optional.empty();
        }
        if (isExampleFolder(source)) {
            return Optional.of(zip(resourceName(source)));
        }
        return Optional.of(new ClassPathResource(resourceName(source)))
                .filter(Resource::isReadable)
                .map(ManualFiles::read);
    }

    /// Returns the files on the class path that match an Ant-style pattern.
    static List<Resource> find(String pattern) {
        try {
            return Stream.of(new PathMatchingResourcePatternResolver().getResources("classpath*:" + pattern))
                    .filter(Resource::isReadable)
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static boolean isExampleFolder(String source) {
        return source.matches("src/docs/examples/[^.]+");
    }

    /// Mirrors the resources in `pom.xml`.
    private static String resourceName(String source) {
        return source.replaceFirst("^src/(main/resources/)?", "");
    }

    private static byte[] read(Resource file) {
        try {
            return file.getContentAsByteArray();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static byte[] zip(String folder) {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (Resource file : find(folder + "/**")) {
                String url = file.getURL().toString();
                zip.putNextEntry(new ZipEntry(url.substring(url.lastIndexOf(folder) + folder.lastIndexOf('/') + 1)));
                zip.write(read(file));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return bytes.toByteArray();
    }
}
