package io.faultline.source;

import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.ScalarToken;
import org.yaml.snakeyaml.tokens.Token;

/// Explains a YAML syntax error that a missing closing quotation mark causes. Quoted text may span lines, so the
/// parser fails only after the next quotation mark, or at the end of the file.
final class UnclosedQuote {
    private UnclosedQuote() {}

    static Optional<Problem> find(String file, String text, LoaderOptions options, MarkedYAMLException failure) {
        Optional<Mark> opening = "while scanning a quoted scalar".equals(failure.getContext())
                ? Optional.ofNullable(failure.getContextMark())
                : Optional.ofNullable(failure.getProblemMark())
                        .flatMap(error -> findOpening(text, options, error.getLine()));
        return opening.map(mark -> {
            String quote = Character.toString(mark.getBuffer()[mark.getPointer()]);
            String message = "The file is not valid YAML: the quotation mark (" + quote + ") in column "
                    + (mark.getColumn() + 1) + " is not closed on this line.";
            return Problem.at(file, mark.getLine() + 1, "", message)
                    .maybe("Add the closing " + quote + " at the end of the text. If the text has several lines, check"
                            + " the quotation marks in its last line.");
        });
    }

    /// Returns the start of a quoted text that ends on the line of the error and began on an earlier one.
    private static Optional<Mark> findOpening(String text, LoaderOptions options, int errorLine) {
        try {
            var scanner = new ScannerImpl(new StreamReader(text), options);
            while (!scanner.checkToken(Token.ID.StreamEnd)) {
                Token token = scanner.getToken();
                if (token.getStartMark().getLine() >= errorLine) {
                    break;
                }
                if (isQuoted(token) && token.getEndMark().getLine() == errorLine) {
                    return Optional.of(token.getStartMark());
                }
            }
            return Optional.empty();
        } catch (YAMLException otherError) {
            return Optional.empty();
        }
    }

    private static boolean isQuoted(Token token) {
        return token instanceof ScalarToken scalar
                && switch (scalar.getStyle()) {
                    case DOUBLE_QUOTED, SINGLE_QUOTED -> true;
                    default -> false;
                };
    }
}
