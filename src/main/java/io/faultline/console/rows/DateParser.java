package io.faultline.console.rows;

import io.faultline.console.budget.Budget;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses dates as .NET does in en-US, and the simulator's own form `Day 2 14:05:00`.
public final class DateParser {
    private static final int LONGEST = 80;

    private static final Pattern TIME = Pattern.compile(
            "(?:^|(?<=[\\sT]))(\\d{1,2})(?::(\\d\\d?)(?::(\\d\\d?)(?:\\.(\\d{1,9}))?)?|(?= ?[AP]M))"
                    + "(?: ?([AP])M)? ?(?:Z|GMT|([+-]\\d\\d:?\\d\\d))?$",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern SIMULATED_DAY = Pattern.compile("day (\\d{1,5})");
    private static final Pattern CLOCK = Pattern.compile("(?i)(Day \\d{1,5},? )?\\d{1,2}:\\d\\d(:\\d\\d)?");

    private DateParser() {}

    /// Returns whether a text has the form of [DateTime#clockText].
    static boolean isClockText(String text) {
        return CLOCK.matcher(text).matches();
    }

    /// Returns the date and time in the text, or empty if it is not one.
    ///
    /// @param today supplies the date if the text has only a time, and the year if it has none
    public static Optional<DateTime> parse(String text, DateTime today) {
        Budget.work(2L * Budget.FORMAT);
        if (text.isBlank() || text.length() > LONGEST) {
            return Optional.empty();
        }
        String whole = text.strip();
        Matcher time = TIME.matcher(whole);
        boolean hasTime = time.find();
        String day = (hasTime ? whole.substring(0, time.start()) : whole)
                .toLowerCase(Locale.ROOT)
                .replaceFirst("(?<=\\d)t$", "")
                .replaceAll("[\\s,/.-]+", " ")
                .strip();
        try {
            LocalDate date = date(day, today.local().toLocalDate());
            boolean zoned = hasTime && (time.group(6) != null || time.group().matches("(?i).*(Z|GMT)"));
            return Optional.of(today.at(hasTime ? withTime(date, time) : date.atStartOfDay())
                    .in(zoned ? DateTime.Zone.LOCAL : DateTime.Zone.UNSPECIFIED));
        } catch (DateTimeException | NumberFormatException invalid) {
            return Optional.empty();
        }
    }

    private static LocalDate date(String text, LocalDate today) {
        if (text.isEmpty()) {
            return today;
        }
        Matcher simulated = SIMULATED_DAY.matcher(text);
        if (simulated.matches()) {
            return DateTime.FIRST_DAY.plusDays(Long.parseLong(simulated.group(1)) - 1);
        }
        List<String> words = List.of(text.split(" ", -1));
        words = indexOf(DateFormat.DAYS, words.getFirst()) < 0 ? words : words.subList(1, words.size());
        if (words.size() < 2 || words.size() > 3) {
            throw new DateTimeException(text);
        }
        String first = words.get(0);
        String second = words.get(1);
        String third = words.size() > 2 ? words.get(2) : null;
        if (first.matches("\\d{4}")) {
            return LocalDate.of(year(first), month(second), third == null ? 1 : Integer.parseInt(third));
        }
        if (third == null && second.matches("\\d{4}")) {
            return LocalDate.of(year(second), month(first), 1);
        }
        boolean dayFirst = indexOf(DateFormat.MONTHS, second) >= 0;
        return LocalDate.of(
                third == null ? today.getYear() : year(third),
                month(dayFirst ? second : first),
                Integer.parseInt(dayFirst ? first : second));
    }

    private static int month(String word) {
        int index = indexOf(DateFormat.MONTHS, word);
        return index < 0 ? Integer.parseInt(word) : index + 1;
    }

    /// Two digits mean 1950 to 2049.
    private static int year(String digits) {
        int year = Integer.parseInt(digits);
        return digits.length() > 2 ? year : year + (year < 50 ? 2000 : 1900);
    }

    private static int indexOf(List<String> names, String word) {
        for (int i = 0; i < names.size(); i++) {
            if (names.get(i).equalsIgnoreCase(word)
                    || names.get(i).substring(0, 3).equalsIgnoreCase(word)) {
                return i;
            }
        }
        return -1;
    }

    private static LocalDateTime withTime(LocalDate date, Matcher time) {
        LocalDateTime local = date.atTime(LocalTime.of(
                hour(Integer.parseInt(time.group(1)), time.group(5)),
                time.group(2) == null ? 0 : Integer.parseInt(time.group(2)),
                time.group(3) == null ? 0 : Integer.parseInt(time.group(3)),
                time.group(4) == null ? 0 : nanos(time.group(4))));
        return time.group(6) == null
                ? local
                : local.minusSeconds(ZoneOffset.of(time.group(6)).getTotalSeconds());
    }

    private static int hour(int hour, @Nullable String half) {
        return half == null || hour > 12 ? hour : hour % 12 + (half.regionMatches(true, 0, "P", 0, 1) ? 12 : 0);
    }

    private static int nanos(String fraction) {
        return Integer.parseInt((fraction + "00000000").substring(0, 9));
    }

    /// Parses a text that must have the given format, as `[datetime]::ParseExact` does.
    public static Optional<DateTime> parseExact(String text, String format, DateTime today) {
        Budget.work(Budget.FORMAT * (1L + format.length()));
        int[] fields = {-1, -1, -1, 0, 0, 0, 0}; // year, month, day, hour, minute, second, nanosecond
        String half = null;
        int at = 0;
        Matcher tokens = DateFormat.TOKEN.matcher(DateFormat.expand(format));
        while (tokens.find()) {
            String token = tokens.group();
            Matcher value = Pattern.compile(expression(token)).matcher(text).region(at, text.length());
            if (!value.lookingAt()) {
                return Optional.empty();
            }
            at = value.end();
            String found = value.group();
            switch (token.charAt(0)) {
                case 'y' -> fields[0] = year(found);
                case 'M' -> fields[1] = token.length() > 2 ? indexOf(DateFormat.MONTHS, found) + 1 : month(found);
                case 'd' -> fields[2] = token.length() > 2 ? fields[2] : Integer.parseInt(found);
                case 'H', 'h' -> fields[3] = Integer.parseInt(found);
                case 'm' -> fields[4] = Integer.parseInt(found);
                case 's' -> fields[5] = Integer.parseInt(found);
                case 'f' -> fields[6] = nanos(found);
                case 't' -> half = found;
                default -> {}
            }
        }
        try {
            LocalDate now = today.local().toLocalDate();
            LocalDate date = fields[0] < 0 && fields[1] < 0 && fields[2] < 0
                    ? now
                    : LocalDate.of(
                            fields[0] < 0 ? now.getYear() : fields[0],
                            fields[1] < 0 ? 1 : fields[1],
                            fields[2] < 0 ? 1 : fields[2]);
            LocalDateTime local = date.atTime(hour(fields[3], half), fields[4], fields[5], fields[6]);
            DateTime.Zone zone = text.endsWith("Z") ? DateTime.Zone.LOCAL : DateTime.Zone.UNSPECIFIED;
            return at == text.length() ? Optional.of(today.at(local).in(zone)) : Optional.empty();
        } catch (DateTimeException invalid) {
            return Optional.empty();
        }
    }

    private static String expression(String token) {
        int length = token.length();
        String digits = length == 1 ? "\\d{1,2}" : "\\d{" + Math.min(length, 7) + "}";
        return switch (token.charAt(0)) {
            case 'M', 'd' -> length == 3 ? "[A-Za-z]{3}" : length > 3 ? "[A-Za-z]+" : digits;
            case 'y', 'H', 'h', 'm', 's', 'f' -> digits;
            case 't' -> length == 1 ? "[APap]" : "[APap][Mm]";
            case 'F', 'g', 'z', 'K', '%' -> throw ValueErrors.notSupported("Parsing the specifier '" + token + "'");
            default -> Pattern.quote(DateFormat.literal(token));
        };
    }
}
