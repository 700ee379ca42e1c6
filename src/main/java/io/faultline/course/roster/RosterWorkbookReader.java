package io.faultline.course.roster;

import io.faultline.source.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/// Converts a sheet of an xlsx file to the tab-separated text that [RosterText] reads, one line per row.
final class RosterWorkbookReader {

    static final int MAX_UNPACKED_BYTES = 20 << 20;
    private static final int MAX_ENTRIES = 1_000;
    private static final int MAX_SHEETS = 20;
    private static final int MAX_ROW_NUMBER = 10_000;
    private static final int MAX_COLUMNS = 500;

    /// Excel keeps 15 significant digits.
    private static final int EXACT_DIGITS = 15;

    private record SheetText(String name, String text, RosterText.Reading reading) {}

    private RosterWorkbookReader() {}

    static RosterFile read(byte[] file) {
        List<SheetText> lists = new ArrayList<>();
        try {
            checkArchive(file);
            try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(file), new ReadingOptions(true, true))) {
                for (Sheet sheet : visibleSheets(workbook)) {
                    String text = text(sheet);
                    if (!text.isBlank()) {
                        lists.add(new SheetText(sheet.getName(), text, RosterText.read(text)));
                    }
                }
            }
        } catch (ProblemException refused) {
            throw refused;
        } catch (IOException | RuntimeException unreadable) {
            throw RosterFile.refused(
                    "The workbook is damaged or has an unsupported format.", "Open it in Excel and save it as .xlsx.");
        }
        // Any column of words reads as names, so a sheet with a header row is the better guess.
        SheetText chosen = Stream.concat(
                        lists.stream().filter(sheet -> sheet.reading().hasHeader()), lists.stream())
                .findFirst()
                .orElseThrow(() -> RosterFile.refused("The workbook is empty.", RosterFile.CHECK_FILE));
        String note = lists.size() == 1
                ? ""
                : "Only the sheet “" + chosen.name() + "” was read. To import another sheet, paste its cells.";
        return new RosterFile(chosen.text(), Optional.empty(), note);
    }

    /// Counts the bytes that the entries really unpack to, because fastexcel unpacks without a limit.
    private static void checkArchive(byte[] file) throws IOException {
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(file))
                .get()) {
            if (zip.getEntry("[Content_Types].xml") == null) {
                throw RosterFile.refused("This file is not an Excel workbook.", "Save the list as .xlsx or CSV.");
            }
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
            int left = MAX_UNPACKED_BYTES;
            for (ZipArchiveEntry entry : entries) {
                try (InputStream in = zip.getInputStream(entry)) {
                    left -= in.readNBytes(left + 1).length;
                }
                if (left < 0 || entries.size() > MAX_ENTRIES) {
                    throw tooLarge("The workbook is too large when unpacked. The limit is 20 MB.");
                }
            }
        }
    }

    private static List<Sheet> visibleSheets(ReadableWorkbook workbook) {
        return workbook.getSheets()
                .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
                .limit(MAX_SHEETS)
                .toList();
    }

    private static String text(Sheet sheet) throws IOException {
        var rows = new TreeMap<Integer, List<String>>();
        long characters = 0;
        try (var stream = sheet.openStream()) {
            for (var iterator = stream.iterator(); iterator.hasNext(); ) {
                var row = iterator.next();
                var cells = new ArrayList<String>();
                for (int column = 0; column < Math.min(row.getCellCount(), MAX_COLUMNS); column++) {
                    cells.add(text(row.getCell(column)));
                    // Many cells can share one long string, so the size of the file does not limit the text.
                    characters += cells.getLast().length();
                    if (characters > RosterText.LONGEST_TEXT) {
                        throw tooLarge("A sheet has more than " + RosterText.LONGEST_TEXT + " characters.");
                    }
                }
                if (cells.stream().anyMatch(cell -> !cell.isEmpty())) {
                    if (row.getRowNum() > MAX_ROW_NUMBER) {
                        throw tooLarge("A sheet has values below row " + MAX_ROW_NUMBER + ".");
                    }
                    rows.put(row.getRowNum(), cells);
                }
            }
        }
        return join(rows);
    }

    /// Leaves out empty columns, and keeps empty rows so that messages name the row that Excel shows.
    private static String join(SortedMap<Integer, List<String>> rows) {
        int[] used = IntStream.range(0, MAX_COLUMNS)
                .filter(column -> rows.values().stream()
                        .anyMatch(cells -> !cell(cells, column).isEmpty()))
                .toArray();
        return IntStream.rangeClosed(1, rows.isEmpty() ? 0 : rows.lastKey())
                .mapToObj(number -> rows.getOrDefault(number, List.of()))
                .map(cells -> Arrays.stream(used)
                        .mapToObj(column -> RosterText.quoted(cell(cells, column)))
                        .collect(Collectors.joining("\t"))
                        .stripTrailing())
                .collect(Collectors.joining("\n"));
    }

    private static String cell(List<String> cells, int column) {
        return column < cells.size() ? cells.get(column) : "";
    }

    private static String text(@Nullable Cell cell) {
        if (cell == null) {
            return "";
        }
        if (cell.getValue() instanceof BigDecimal number) {
            return text(number.stripTrailingZeros(), Objects.toString(cell.getDataFormatString(), ""));
        }
        Object value = cell.getValue() != null ? cell.getValue() : cell.getRawValue();
        return Objects.toString(value, "").strip();
    }

    /// Returns a number as Excel shows it under a format such as `000`. One that has lost digits stays in
    /// scientific notation, which is refused as an ID.
    private static String text(BigDecimal number, String format) {
        if (Math.abs((long) number.precision() - number.scale()) > EXACT_DIGITS) {
            int exponent = number.precision() - number.scale() - 1;
            return number.unscaledValue().toString().replaceFirst("(\\d)(\\d+)", "$1.$2")
                    + (exponent < 0 ? "E" : "E+")
                    + exponent;
        }
        String plain = number.toPlainString();
        boolean padded = format.matches("0{1,30}") && plain.matches("\\d+");
        return padded ? "0".repeat(Math.max(0, format.length() - plain.length())) + plain : plain;
    }

    private static ProblemException tooLarge(String message) {
        return RosterFile.refused(message, "Copy the list to a new workbook, or paste its cells.");
    }
}
