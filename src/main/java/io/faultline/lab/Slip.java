package io.faultline.lab;

import io.faultline.source.Problem;
import io.faultline.source.YamlNode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An operator of which one half is missing, as in other languages: `=`, `&` and `|` stand alone for nothing here.
/// Also a typographic quotation mark from a word processor.
final class Slip {
    private static final String TYPOGRAPHIC = "“”„‘’‚«»";

    /// Texts in quotes are passed over.
    private static final Pattern HALF = Pattern.compile(
            "'[^']*'|\"[^\"]*\"|(?<![=!<>])=(?!=)|(?<!&)&(?!&)|(?<!\\|)\\|(?!\\|)|[" + TYPOGRAPHIC + "]");

    private Slip() {}

    /// @param text an expression that cannot be read, the whole of a value or a part of it
    static Optional<Problem> in(YamlNode at, String text) {
        Matcher found = HALF.matcher(text);
        while (found.find()) {
            String half = found.group();
            if (half.length() == 1) {
                int column = at.column(Math.max(0, at.text().indexOf(text)) + found.start());
                String subject = (column > 0 ? "Column " + column + ": " : "") + "'" + half + "' is ";
                if (TYPOGRAPHIC.contains(half)) {
                    return Optional.of(Problem.at(at.file(), at.line(), half, subject + "a typographic quotation mark.")
                            .maybe("Replace the typographic quotation marks with straight ones (\" or ')."));
                }
                String kind = half.equals("=") ? "comparison" : "logical";
                return Optional.of(Problem.at(at.file(), at.line(), half, subject + "not a " + kind + " operator.")
                        .maybe("Did you mean " + half + half + "?"));
            }
        }
        return Optional.empty();
    }
}
