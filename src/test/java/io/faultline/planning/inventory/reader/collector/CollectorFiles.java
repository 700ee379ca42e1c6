package io.faultline.planning.inventory.reader.collector;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The collector script, its recorded output and its allow-list.
final class CollectorFiles {

    static final Path SCRIPT = Path.of("src/main/resources" + CollectorReader.SCRIPT);
    static final Path FOLDER = Path.of("src/test/resources/collector");

    /// The only command in the script that changes anything.
    static final String OUTPUT = "Add-Content -LiteralPath $Path -Value $Text -Encoding 'UTF8' -NoNewline";

    private CollectorFiles() {}

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    static ObjectNode json(Path file) {
        return (ObjectNode) JsonMapper.shared().readTree(read(file));
    }

    static ObjectNode recorded(String name) {
        return json(FOLDER.resolve("recorded/" + name + ".json"));
    }

    /// Returns statements that would make the script change a system, or that Windows PowerShell 5.1 lacks.
    static List<String> violations() {
        return read(FOLDER.resolve("violations.txt")).lines().toList();
    }

    /// Returns the entries of the allow-list, such as `command Get-VM`.
    static Set<String> allowed() {
        Set<String> entries = new TreeSet<>();
        read(FOLDER.resolve("allowed.txt"))
                .replace("\n  ", " ")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" ", -1)))
                .forEach(words -> words.stream().skip(1).forEach(name -> entries.add(words.getFirst() + " " + name)));
        entries.add("output " + OUTPUT);
        return entries;
    }
}
