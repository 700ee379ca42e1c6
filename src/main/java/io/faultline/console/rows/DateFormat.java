package io.faultline.console.rows;

import io.faultline.console.budget.Budget;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.IsoFields;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Formats dates with .NET's standard and custom format strings and with `Get-Date -UFormat`, in en-US.
public final class DateFormat {
    static final List<String> MONTHS = List.of(
            "January February March April May June July August September October November December".split(" ", -1));
    static final List<String> DAYS = List.of("Monday Tuesday Wednesday Thursday Friday Saturday Sunday".split(" ", -1));

    /// A quoted literal, an escaped character, a run of one specifier, or any other character.
    static final Pattern TOKEN =
            Pattern.compile("'[^']*+'|\"[^\"]*+\"|\\\\.|d+|f+|F+|g+|h+|H+|m+|M+|s+|t+|y+|z+|.", Pattern.DOTALL);

    private DateFormat() {}

    static String dayName(LocalDateTime date) {
        return DAYS.get(date.getDayOfWeek().getValue() - 1);
    }

    public static String format(DateTime date, String format) {
        Budget.work(2L * format.length());
        LocalDateTime local = date.local();
        StringBuilder text = new StringBuilder();
        Matcher token = TOKEN.matcher(expand(format));
        while (token.find()) {
            String part = token.group().equals("K") ? date.zone().suffix : part(local, token.group());
            if (part.isEmpty()
                    && token.group().startsWith("F")
                    && !text.isEmpty()
                    && text.charAt(text.length() - 1) == '.') {
                text.setLength(text.length() - 1);
            }
            text.append(part);
        }
        Budget.length(text.length());
        return text.toString();
    }

    /// Returns the custom format that a standard format stands for.
    static String expand(String format) {
        if (format.length() > 1) {
            return format;
        }
        return switch (format) {
            case "d" -> "M/d/yyyy";
            case "D" -> "dddd, MMMM d, yyyy";
            case "f" -> "dddd, MMMM d, yyyy h:mm tt";
            case "F", "U" -> "dddd, MMMM d, yyyy h:mm:ss tt";
            case "g" -> "M/d/yyyy h:mm tt";
            case "G", "" -> "M/d/yyyy h:mm:ss tt";
            case "m", "M" -> "MMMM d";
            case "o", "O" -> "yyyy-MM-ddTHH:mm:ss.fffffffK";
            case "r", "R" -> "ddd, dd MMM yyyy HH:mm:ss 'GMT'";
            case "s" -> "yyyy-MM-ddTHH:mm:ss";
            case "t" -> "h:mm tt";
            case "T" -> "h:mm:ss tt";
            case "u" -> "yyyy-MM-dd HH:mm:ssZ";
            case "y", "Y" -> "MMMM yyyy";
            default -> throw ValueErrors.invalid("FormatException", "Input string was not in a correct format.");
        };
    }

    private static String part(LocalDateTime date, String token) {
        int length = token.length();
        int width = Math.min(2, length);
        return switch (token.charAt(0)) {
            case 'd' -> length > 2 ? name(dayName(date), length) : digits(date.getDayOfMonth(), width);
            case 'M' ->
                length > 2 ? name(MONTHS.get(date.getMonthValue() - 1), length) : digits(date.getMonthValue(), width);
            case 'y' -> digits(length > 2 ? date.getYear() : date.getYear() % 100, length);
            case 'H' -> digits(date.getHour(), width);
            case 'h' -> digits((date.getHour() + 11) % 12 + 1, width);
            case 'm' -> digits(date.getMinute(), width);
            case 's' -> digits(date.getSecond(), width);
            case 'f', 'F' -> fraction(date.getNano(), token);
            case 't' -> (date.getHour() < 12 ? "AM" : "PM").substring(0, width);
            case 'g' -> "A.D.";
            case 'z' -> length > 2 ? "+00:00" : "+" + digits(0, width);
            case '%' -> "";
            default -> literal(token);
        };
    }

    /// Returns the text of a token that is not a specifier.
    static String literal(String token) {
        if (token.length() == 1 && "'\"\\".contains(token)) {
            throw ValueErrors.invalid("FormatException", "Input string was not in a correct format.");
        }
        return switch (token.charAt(0)) {
            case '\'', '"' -> token.substring(1, token.length() - 1);
            case '\\' -> token.substring(1);
            default -> token;
        };
    }

    static String fraction(int nanos, String token) {
        if (token.length() > 7) {
            throw ValueErrors.invalid("FormatException", "Input string was not in a correct format.");
        }
        String digits = digits(nanos, 9).substring(0, token.length());
        return token.startsWith("F") ? digits.replaceFirst("0+$", "") : digits;
    }

    private static String name(String name, int length) {
        return length == 3 ? name.substring(0, 3) : name;
    }

    static String digits(long number, int width) {
        String text = Long.toString(number);
        return "0".repeat(Math.max(0, width - text.length())) + text;
    }

    /// Formats a date as `Get-Date -UFormat` does.
    public static String unix(DateTime date, String format) {
        Budget.work(2L * format.length());
        StringBuilder text = new StringBuilder();
        int at = format.startsWith("+") ? 1 : 0;
        while (at < format.length()) {
            boolean specifier = format.charAt(at) == '%' && at + 1 < format.length();
            text.append(specifier ? unixPart(date, format.charAt(at + 1)) : format.substring(at, at + 1));
            at += specifier ? 2 : 1;
        }
        Budget.length(text.length());
        return text.toString();
    }

    private static String unixPart(DateTime date, char specifier) {
        LocalDateTime local = date.local();
        return switch (specifier) {
            case 'A' -> format(date, "dddd");
            case 'a' -> format(date, "ddd");
            case 'B' -> format(date, "MMMM");
            case 'b', 'h' -> format(date, "MMM");
            case 'C' -> Integer.toString(local.getYear() / 100);
            case 'c' -> format(date, "ddd dd MMM yyyy HH:mm:ss");
            case 'D', 'x' -> format(date, "MM/dd/yy");
            case 'd' -> format(date, "dd");
            case 'e' -> padded(local.getDayOfMonth());
            case 'F' -> format(date, "yyyy-MM-dd");
            case 'G' -> Integer.toString(local.get(IsoFields.WEEK_BASED_YEAR));
            case 'H' -> format(date, "HH");
            case 'I' -> format(date, "hh");
            case 'j' -> digits(local.getDayOfYear(), 3);
            case 'k' -> padded(local.getHour());
            case 'l' -> padded((local.getHour() + 11) % 12 + 1);
            case 'M' -> format(date, "mm");
            case 'm' -> format(date, "MM");
            case 'n' -> "\n";
            case 'p' -> format(date, "tt");
            case 'R' -> format(date, "HH:mm");
            case 'r' -> format(date, "hh:mm:ss tt");
            case 'S' -> format(date, "ss");
            case 's' -> Long.toString(local.toEpochSecond(ZoneOffset.UTC));
            case 'T', 'X' -> format(date, "HH:mm:ss");
            case 't' -> "\t";
            case 'u' -> Integer.toString(local.getDayOfWeek().getValue());
            case 'V' -> digits(local.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR), 2);
            case 'w' -> Integer.toString(local.getDayOfWeek().getValue() % 7);
            case 'Y' -> format(date, "yyyy");
            case 'y' -> format(date, "yy");
            case 'Z' -> "+00";
            case '%' -> "%";
            default -> throw ValueErrors.notSupported("The format specifier '%" + specifier + "'");
        };
    }

    private static String padded(int number) {
        return (number < 10 ? " " : "") + number;
    }
}
