package io.faultline.cli;

import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Reads the small files that options name, and reports invalid options.
public final class OptionInput {
    private static final int MAX_BYTES = 2 << 20;

    private OptionInput() {}

    /// Returns the content of a file.
    ///
    /// @throws ProblemException if it cannot be read or is too large
    static byte[] read(String option, Path file) {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw problem(option, "'" + file + "' is larger than 2 MB.", "Check that it is the right file.");
            }
            return bytes;
        } catch (IOException _) {
            throw problem(
                    option,
                    "The file '" + file + (Files.notExists(file) ? "' does not exist." : "' cannot be read."),
                    "Check the path and this account's permissions.");
        }
    }

    static ProblemException problem(String option, String message, String hint) {
        return ProblemException.of(Problem.at(option, 0, "", message).maybe(hint));
    }

    /// Returns the constant that is written as `value`, such as `not-met`.
    public static <T extends Enum<T>> T choice(String option, String value, T[] constants) {
        List<String> names = Stream.of(constants)
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
        int index = names.indexOf(value.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw ProblemException.of(Problem.at(option, 0, value, "The value '" + value + "' is not known.")
                    .maybe("Valid values: " + String.join(", ", names) + "."));
        }
        return constants[index];
    }

    /// Suggests what to do when the operating system refuses a port that is not in use.
    static String listenHint(int port, String reason, String osName) {
        return osName.equals("Linux") && port < 1024 && reason.contains("Permission denied")
                ? "A port below 1024 needs the capability CAP_NET_BIND_SERVICE. Use a port such as 8443, or run"
                        + " Faultline with the faultline.service of this version, which grants it."
                : "Check that the address belongs to this computer and that the port is not reserved.";
    }
}
