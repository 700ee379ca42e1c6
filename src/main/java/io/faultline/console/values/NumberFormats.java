package io.faultline.console.values;

import io.faultline.console.ShellFailure;
import io.faultline.console.rows.Cells;
import io.faultline.console.syntax.Span;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Formats numbers with .NET's standard and custom format strings in en-US. Like Windows PowerShell 5.1, it rounds
/// the decimal digits half away from zero.
final class NumberFormats {
    private static final Pattern STANDARD = Pattern.compile("([A-Za-z])(\\d{0,2})");
    private static final Pattern TOKEN = Pattern.compile("'[^']*+'|\"[^\"]*+\"|\\\\.|.", Pattern.DOTALL);

    private NumberFormats() {}

    static String format(Number number, String format) {
        if (format.isEmpty() || !Double.isFinite(number.doubleValue())) {
            return Cells.text(number);
        }
        BigDecimal value = number instanceof Double fraction
                ? new BigDecimal(fraction).round(new MathContext(15))
                : new BigDecimal(number.toString());
        Matcher standard = STANDARD.matcher(format);
        if (standard.matches()) {
            return standard(
                    value, format.charAt(0), standard.group(2).isEmpty() ? -1 : Integer.parseInt(standard.group(2)));
        }
        String[] sections = format.split(";", -1);
        int section = value.signum() < 0 ? 1 : value.signum() == 0 ? 2 : 0;
        boolean own = section < sections.length && !sections[section].isEmpty();
        return own ? custom(value.abs(), sections[section]) : custom(value, sections[0]);
    }

    private static String standard(BigDecimal value, char kind, int digits) {
        String decimals = "." + "0".repeat(digits < 0 ? 2 : digits);
        boolean whole = value.stripTrailingZeros().scale() <= 0;
        return switch (Character.toUpperCase(kind)) {
            case 'N' -> custom(value, "#,0" + decimals);
            case 'F' -> custom(value, "0" + decimals);
            case 'P' -> custom(value, "#,0" + decimals + "%");
            case 'C' ->
                value.signum() < 0 ? custom(value.abs(), "($#,0" + decimals + ")") : custom(value, "$#,0" + decimals);
            case 'D', 'X' -> {
                if (!whole) {
                    throw invalid();
                }
                if (kind == 'D' || kind == 'd') {
                    yield custom(value, "0".repeat(Math.max(1, digits)));
                }
                String hex = unsigned(value.longValue(), 16);
                yield "0".repeat(Math.max(0, digits - hex.length()))
                        + (kind == 'X' ? hex.toUpperCase(Locale.ROOT) : hex);
            }
            case 'E' -> scientific(value, digits < 0 ? 6 : digits, kind, 3);
            case 'G' -> {
                BigDecimal rounded =
                        value.round(new MathContext(Math.max(0, digits))).stripTrailingZeros();
                int exponent = rounded.precision() - rounded.scale() - 1;
                yield exponent >= -4 && exponent < (digits > 0 ? digits : 15)
                        ? rounded.toPlainString()
                        : scientific(rounded, rounded.precision() - 1, kind == 'G' ? 'E' : 'e', 2);
            }
            case 'R' -> throw Faults.notModelled("The number format '" + kind + "'", new Span("", 0, 0));
            default -> throw invalid();
        };
    }

    private static String scientific(BigDecimal value, int decimals, char letter, int exponentDigits) {
        BigDecimal rounded = value.round(new MathContext(decimals + 1));
        int exponent = rounded.signum() == 0 ? 0 : rounded.precision() - rounded.scale() - 1;
        return rounded.movePointLeft(exponent)
                        .setScale(decimals, RoundingMode.HALF_UP)
                        .toPlainString()
                + letter
                + (exponent < 0 ? "-" : "+")
                + custom(BigDecimal.valueOf(Math.abs(exponent)), "0".repeat(exponentDigits));
    }

    /// Writes a negative number in two's complement, with 32 bits if it fits.
    static String unsigned(long value, int radix) {
        return value == (int) value
                ? Integer.toUnsignedString((int) value, radix)
                : Long.toUnsignedString(value, radix);
    }

    private static ShellFailure invalid() {
        return Faults.operator("FormatException", "Format specifier was invalid.");
    }

    private static String custom(BigDecimal number, String format) {
        List<String> tokens =
                TOKEN.matcher(format).results().map(MatchResult::group).toList();
        String shape =
                tokens.stream().filter(token -> "0#,.%Ee".contains(token)).collect(Collectors.joining());
        if (shape.matches(".*[0#][Ee]0.*")) {
            throw Faults.notModelled("A number format with an exponent", new Span("", 0, 0));
        }
        String[] halves = shape.replaceAll("[%Ee]", "").split("\\.", 2);
        String integer = halves[0].replaceFirst(",+$", "");
        String fraction = halves.length > 1 ? halves[1].replaceAll("[.,]", "") : "";
        String places = integer.replace(",", "");
        BigDecimal value = number.movePointRight(
                        (shape.contains("%") ? 2 : 0) - 3 * (halves[0].length() - integer.length()))
                .setScale(fraction.length(), RoundingMode.HALF_UP);
        String[] digits = (value.abs().toPlainString() + ".").split("\\.", -1);
        String whole = digits[0].equals("0") ? "" : digits[0];
        int least = places.contains("0") ? places.length() - places.indexOf('0') : 0;
        whole = "0".repeat(Math.max(0, least - whole.length())) + whole;
        String decimals =
                digits[1].replaceFirst("0{0," + (fraction.length() - fraction.lastIndexOf('0') - 1) + "}$", "");

        StringBuilder text = new StringBuilder(value.signum() < 0 ? "-" : "");
        int placesLeft = places.length();
        int written = 0;
        int decimal = -1;
        for (String token : tokens) {
            boolean digit = token.equals("0") || token.equals("#");
            if (digit && decimal >= 0) {
                text.append(decimal < decimals.length() ? decimals.substring(decimal, decimal + 1) : "");
                decimal++;
            } else if (digit || (token.equals(".") && decimal < 0)) {
                placesLeft -= digit ? 1 : 0;
                while (written < whole.length() - placesLeft) {
                    text.append(whole.charAt(written++));
                    boolean group =
                            integer.contains(",") && written < whole.length() && (whole.length() - written) % 3 == 0;
                    text.append(group ? "," : "");
                }
                if (!digit) {
                    decimal = 0;
                    text.append(decimals.isEmpty() ? "" : ".");
                }
            } else if (token.length() > 1) {
                text.append(token, 1, token.startsWith("\\") ? 2 : token.length() - 1);
            } else if (!token.equals(",") && !token.equals(".")) {
                text.append(token);
            }
        }
        return text.toString();
    }
}
