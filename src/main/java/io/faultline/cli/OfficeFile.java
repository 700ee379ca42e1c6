package io.faultline.cli;

import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// Checks the name of a workbook or document that `advise` is to write.
///
/// @param example a valid name, such as `bill.xlsx`
record OfficeFile(String option, String example) {
    /// Refuses a path that cannot become the file, before the assessment starts.
    void validate(Path file, List<Path> inventory) {
        String type = example.substring(example.indexOf('.') + 1);
        if (Files.isDirectory(file) || !file.toString().toLowerCase(Locale.ROOT).endsWith("." + type)) {
            throw refusal(file, "does not end in ." + type + ".", "Use a name such as " + example + ".");
        }
        Path folder = file.getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            throw refusal(file, "is in a folder that does not exist.", "Create the folder first.");
        }
        try {
            for (Path input : inventory) {
                Path read = Files.isDirectory(input) ? input.resolve(file.getFileName()) : input;
                if (Files.exists(file) && Files.exists(read) && Files.isSameFile(read, file)) {
                    throw refusal(file, "is part of the inventory.", "Choose another file name.");
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot write " + file, failure);
        }
    }

    private ProblemException refusal(Path file, String reason, String suggestion) {
        return ProblemException.of(Problem.at(option, 0, file.toString(), "'" + file + "' " + reason)
                .maybe(suggestion));
    }
}
