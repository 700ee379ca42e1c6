package io.faultline.authoring;

import io.faultline.source.SavedText;
import io.faultline.workbench.model.StorableText;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Writes and reads a lab as a zip file. No entry is ever extracted to disk.
final class LabZip {
    private static final int MAX_ENTRIES = 1_000;
    private static final int MAX_EXPANDED_BYTES = 4 << 20;
    private static final Pattern MISNAMED_DEFINITION = Pattern.compile("(?i)(^|/)lab\\.(ya?ml|txt)(\\.\\w+)?$");

    private LabZip() {}

    /// The files of an uploaded lab, and the paths of those in its folder that no lab can use.
    record Content(SortedMap<String, String> files, List<String> skipped) {}

    /// Returns a zip file that is a folder for `--labs` when it is extracted.
    static byte[] write(Map<String, String> files) {
        String folder = LabDefinition.folderName(files);
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            add(zip, "catalog.yaml", "labs:\n  - { id: '" + folder + "', status: active }\n");
            for (var file : files.entrySet()) {
                add(zip, folder + "/" + file.getKey(), file.getValue());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    private static void add(ZipOutputStream zip, String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(text.getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }

    /// Reads the one folder that has a `lab.yaml`, at any depth.
    ///
    /// @throws AuthoringException if the file is not such a zip file, or exceeds a limit
    static Content read(byte[] bytes) {
        if (bytes.length > DraftLimits.MAX_ZIP_MEGABYTES << 20) {
            throw new AuthoringException("The file is larger than " + DraftLimits.MAX_ZIP_MEGABYTES + " MB.");
        }
        try {
            // ZipInputStream would accept a truncated file and refuse some complete ones; ZipFile needs a file.
            Path copy = Files.createTempFile("faultline-lab", ".zip");
            try (ZipFile zip = open(Files.write(copy, bytes))) {
                return read(zip);
            } finally {
                Files.deleteIfExists(copy);
            }
        } catch (ZipException | EOFException | IllegalArgumentException invalid) {
            throw new AuthoringException("The file is not a zip file, or it is damaged or password-protected.");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static ZipFile open(Path file) throws IOException {
        try {
            return new ZipFile(file.toFile(), StandardCharsets.UTF_8);
        } catch (ZipException notUtf8) {
            return new ZipFile(file.toFile(), Charset.forName("IBM850")); // As Windows Explorer writes names.
        }
    }

    private static Content read(ZipFile zip) throws IOException {
        SortedMap<String, ZipEntry> entries = listFiles(zip);
        String root = findRoot(entries.keySet());
        var files = new TreeMap<String, String>();
        var skipped = new ArrayList<String>();
        int remaining = MAX_EXPANDED_BYTES;
        for (var entry : entries.entrySet()) {
            if (!entry.getKey().startsWith(root)) {
                continue;
            }
            String path = entry.getKey().substring(root.length());
            if (!DraftLimits.hasSupportedExtension(path)) {
                skipped.add(path);
                continue;
            }
            byte[] content = expand(zip, entry.getValue(), remaining);
            remaining -= content.length;
            files.put(path, DraftLimits.clean(SavedText.of(content).text()));
        }
        DraftLimits.require(files);
        return new Content(files, skipped);
    }

    private static SortedMap<String, ZipEntry> listFiles(ZipFile zip) {
        if (zip.size() > MAX_ENTRIES) {
            throw new AuthoringException(
                    "The zip file has more than " + MAX_ENTRIES + " entries. Compress only the folder of the lab.");
        }
        var entries = new TreeMap<String, ZipEntry>();
        for (ZipEntry entry : zip.stream().toList()) {
            String name = DraftLimits.normalize(Normalizer.normalize(entry.getName(), Normalizer.Form.NFC));
            List<String> segments = List.of(name.split("/", -1));
            if (name.startsWith("/") || name.contains(":") || segments.contains("..")) {
                throw new AuthoringException("The entry “" + StorableText.clean(name, 120)
                        + "” points outside the zip file. Compress the folder of the lab again.");
            }
            if (segments.stream().noneMatch(LabZip::isIgnored) && entries.put(name, entry) != null) {
                throw new AuthoringException("The zip file contains “" + StorableText.clean(name, 120) + "” twice.");
            }
        }
        return entries;
    }

    /// Folder entries end in an empty segment.
    private static boolean isIgnored(String segment) {
        return segment.isEmpty()
                || segment.startsWith(".")
                || segment.equals("__MACOSX")
                || segment.equalsIgnoreCase("Thumbs.db")
                || segment.equalsIgnoreCase("desktop.ini");
    }

    private static String findRoot(Set<String> names) {
        List<String> roots = names.stream()
                .filter(name -> ("/" + name).endsWith("/" + DraftLimits.DEFINITION))
                .map(name -> name.substring(0, name.length() - DraftLimits.DEFINITION.length()))
                .toList();
        if (roots.isEmpty()) {
            throw new AuthoringException("The zip file contains no lab.yaml. " + adviseOnDefinition(names));
        }
        if (roots.size() > 1) {
            throw new AuthoringException(
                    "The zip file contains " + roots.size() + " files named lab.yaml. Upload one lab at a time.");
        }
        return roots.getFirst();
    }

    private static String adviseOnDefinition(Set<String> names) {
        return names.stream()
                .filter(name -> MISNAMED_DEFINITION.matcher(name).find())
                .findFirst()
                .map(name -> "Rename “" + StorableText.clean(name, 120) + "” to lab.yaml, in lowercase. To see the"
                        + " whole name in File Explorer, turn on “File name extensions”.")
                .orElse("Compress the folder of the lab.");
    }

    /// Counts the bytes themselves, because the size in an entry's header can be false.
    private static byte[] expand(ZipFile zip, ZipEntry entry, int limit) throws IOException {
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] content = in.readNBytes(limit + 1);
            if (content.length > limit) {
                throw new AuthoringException(
                        "The files are larger than " + (MAX_EXPANDED_BYTES >> 20) + " MB when they are extracted.");
            }
            var checksum = new CRC32();
            checksum.update(content);
            if (checksum.getValue() != entry.getCrc()) {
                throw new ZipException("Wrong checksum");
            }
            return content;
        }
    }
}
