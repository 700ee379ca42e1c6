package io.faultline.authoring;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

class LabZipTest {
    private final Map<String, String> lab = AuthoringRoom.smallLab();

    @Test
    void readsWhatWindowsAndMacOsWrite() throws IOException {
        lab.put("text/Übung.md", "Größe\n");
        List<Function<String, byte[]>> encodings = List.of(
                text -> text.getBytes(UTF_8),
                text -> ("\uFEFF" + text).getBytes(UTF_8),
                text -> ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_16LE));
        for (String root : List.of("", "./", "lab/", "Downloads\\my lab (2)\\")) {
            for (var encoding : encodings) {
                var entries = new TreeMap<String, byte[]>();
                lab.forEach((path, text) -> entries.put(
                        root + (root.contains("\\") ? path.replace('/', '\\') : path), encoding.apply(text)));
                for (String other :
                        List.of("__MACOSX/lab/lab.yaml", root + ".DS_Store", root + "text/", root + "a.png")) {
                    entries.put(other, new byte[0]);
                }
                var content = LabZip.read(zip(entries, root.contains("\\") ? Charset.forName("IBM850") : UTF_8));
                assertThat(content.files()).as(root).isEqualTo(lab);
                assertThat(content.skipped()).containsExactly("a.png");
            }
        }
    }

    @Test
    void refusesWhatIsNotOneLabWithinTheLimits() throws IOException {
        for (String outside : List.of("../a.md", "text\\..\\..\\a.md", "/a.md", "C:\\a.md")) {
            assertRefused(Map.of(outside, new byte[1]), "points outside");
        }
        assertRefused(Map.of("big.md", new byte[5 << 20]), "larger than 4 MB when they are extracted");
        assertRefused(Map.of("other/lab.yaml", new byte[1]), "one lab at a time");
        assertRefused(Map.of("text/a.md", new byte[1], "text\\a.md", new byte[1]), "twice");
        assertRefused(emptyFiles(200), "at most 200 files");
        assertRefused(emptyFiles(1_000), "more than 1000 entries");
        byte[] whole = LabZip.write(lab);
        assertThatThrownBy(() -> LabZip.read(Arrays.copyOf(whole, whole.length / 2)))
                .hasMessageContaining("damaged");
        assertThatThrownBy(() -> LabZip.read(new byte[0])).hasMessageContaining("not a zip file");
        assertThatThrownBy(() -> LabZip.read(new byte[3 << 20])).hasMessageContaining("larger than 2 MB");
        assertThatThrownBy(() -> LabZip.read(LabZip.write(Map.of()))).hasMessageContaining("no lab.yaml");
        for (String misnamed : List.of("lab/lab.yaml.txt", "Lab.yaml", "lab.yml")) {
            byte[] zip = zip(Map.of(misnamed, new byte[1]), UTF_8);
            assertThatThrownBy(() -> LabZip.read(zip)).hasMessageContaining("Rename “" + misnamed + "” to lab.yaml");
        }
    }

    private static Map<String, byte[]> emptyFiles(int count) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> i + ".md", _ -> new byte[0]));
    }

    private static void assertRefused(Map<String, byte[]> besideTheDefinition, String reason) throws IOException {
        var entries = new TreeMap<>(besideTheDefinition);
        entries.put("lab.yaml", new byte[1]);
        byte[] zip = zip(entries, UTF_8);
        assertThatThrownBy(() -> LabZip.read(zip))
                .isInstanceOf(AuthoringException.class)
                .hasMessageContaining(reason);
    }

    private static byte[] zip(Map<String, byte[]> entries, Charset names) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes, names)) {
            for (var entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
