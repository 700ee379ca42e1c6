package io.faultline.cli;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.reader.ColumnMapping;
import io.faultline.planning.inventory.reader.ImportResult;
import io.faultline.planning.inventory.reader.InventoryFile;
import io.faultline.planning.inventory.reader.InventoryLimits;
import io.faultline.planning.inventory.reader.InventoryReader;
import io.faultline.planning.inventory.reader.RoutineNotes;
import io.faultline.planning.inventory.reader.SizeUnit;
import io.faultline.planning.inventory.reader.TablePreview;
import io.faultline.planning.inventory.reader.VmField;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// Reads the inventory files and folders that a command names, with the options that `import`, `advise` and `audit`
/// share.
public final class InventoryFiles {

    private static final Pattern IN_FOLDER = Pattern.compile("(?i)(?!\\.|~\\$).*\\.(csv|tsv|txt|json|xlsx|xlsm|zip)");

    @Option(
            names = "--sheet",
            paramLabel = "NAME",
            description = "the sheet or JSON array that lists the VMs; default: detected")
    private String sheet = "";

    @Option(
            names = "--column",
            paramLabel = "FIELD=HEADING[:UNIT]",
            description = "map a column of a VM table, such as memory=RAM:GB; the fields are name, memory, "
                    + "processors, disk, used, writes, host, cluster, state, os and volume")
    private List<String> columns = List.of();

    @Option(names = "--one-vm-per-row", description = "import a table even if its rows do not look like VMs")
    private boolean oneVmPerRow;

    /// Refuses these options in a command that has no inventory.
    void requireUnused() {
        if (!sheet.isEmpty() || !columns.isEmpty() || oneVmPerRow) {
            String option = oneVmPerRow ? "--one-vm-per-row" : sheet.isEmpty() ? "--column" : "--sheet";
            throw ProblemException.of(Problem.at(option, 0, "", "This option applies to an inventory.")
                    .maybe("Add --inventory FILE."));
        }
    }

    /// Reads an inventory and prints its notes, the warnings last.
    ///
    /// @throws ProblemException if a path does not exist or nothing can be imported
    public Inventory read(List<Path> paths) {
        ImportResult result = InventoryReader.open(load(paths), sheet, table -> changes(table, columns))
                .result();
        Inventory inventory = oneVmPerRow ? result.confirmed() : result.checked();
        if (!columns.isEmpty() && inventory.source() == InventorySource.COLLECTOR) {
            Answers.warn("--column does not apply to the file of the collector script.");
        }
        inventory.notes().stream().filter(RoutineNotes::isRoutine).forEach(note -> System.err.println("Note: " + note));
        inventory.notes().stream().filter(note -> !RoutineNotes.isRoutine(note)).forEach(Answers::warn);
        return inventory;
    }

    private static List<InventoryFile> load(List<Path> paths) {
        List<Path> files = paths.stream().flatMap(path -> expand(path).stream()).toList();
        InventoryLimits.check(
                files.size(),
                files.stream().mapToLong(file -> file.toFile().length()).sum());
        List<InventoryFile> loaded = new ArrayList<>();
        for (Path file : files) {
            try {
                loaded.add(new InventoryFile(file.toString(), Files.readAllBytes(file)));
            } catch (IOException failure) {
                throw new UncheckedIOException("Cannot read " + file, failure);
            }
        }
        return loaded;
    }

    private static List<Path> expand(Path path) {
        if (Files.isRegularFile(path)) {
            return List.of(path);
        } else if (!Files.isDirectory(path)) {
            throw Yaml.noFile(path);
        }
        try (Stream<Path> entries = Files.list(path)) {
            List<Path> files = entries.filter(Files::isRegularFile)
                    .filter(file ->
                            IN_FOLDER.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw ProblemException.of(Problem.at(path.toString(), 0, "", "The folder has no inventory files.")
                        .maybe("Name the folder that directly contains the CSV, JSON, xlsx or zip files."));
            }
            return files;
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot read " + path, failure);
        }
    }

    private static ColumnMapping changes(TablePreview table, List<String> options) {
        Map<VmField, ColumnMapping.MappedColumn> columns = new EnumMap<>(VmField.class);
        List<String> keys = Stream.of(VmField.values()).map(VmField::key).toList();
        for (String option : options) {
            int equals = option.indexOf('=');
            if (equals < 0) {
                throw ProblemException.of(Problem.at("--column", 0, option, "'" + option + "' has no equals sign.")
                        .maybe("Write FIELD=HEADING or FIELD=HEADING:UNIT, such as memory=RAM:GB."));
            }
            String key = option.substring(0, equals).strip().toLowerCase(Locale.ROOT);
            if (!keys.contains(key)) {
                throw ProblemException.of(Problem.unknown("--column", 0, "The field", key, keys));
            }
            VmField field = VmField.valueOf(key.toUpperCase(Locale.ROOT));
            String value = option.substring(equals + 1).strip();
            columns.put(field, value.isEmpty() ? ColumnMapping.MappedColumn.NONE : column(table, field, value));
        }
        return new ColumnMapping(columns);
    }

    private static ColumnMapping.MappedColumn column(TablePreview table, VmField field, String value) {
        int colon = value.lastIndexOf(':');
        if (colon < 0 || !field.hasUnit() || table.headings().contains(value)) {
            return table.column(field, value);
        }
        String text = value.substring(colon + 1).strip();
        SizeUnit unit = SizeUnit.parse(text)
                .orElseThrow(() ->
                        ProblemException.of(Problem.at("--column", 0, text, "The unit '" + text + "' is not known.")
                                .maybe("Use bytes, KB, MB, GB or TB.")));
        return new ColumnMapping.MappedColumn(
                table.column(field, value.substring(0, colon)).heading(), unit, false);
    }
}
