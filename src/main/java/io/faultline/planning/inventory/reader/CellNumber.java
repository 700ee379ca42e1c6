package io.faultline.planning.inventory.reader;

import io.faultline.typed.Writing;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The possible meanings of a number that a cell holds as text.
///
/// @param meanings none if it is no number; two, the smaller first, for a text such as `1.234`
/// @param digits   the text without the unit
/// @param unit     that the cell states, as in `8 GB`
record CellNumber(List<BigDecimal> meanings, String digits, Optional<SizeUnit> unit) {

    private static final int LONGEST = 40;
    private static final Writing WRITING = new Writing(Locale.ROOT);
    private static final Pattern WHOLE = Pattern.compile("\\d{1,18}");
    private static final Pattern WITH_UNIT = Pattern.compile("(.*\\d)\\h*([A-Za-z]{1,5}(?:/s)?)");
    private static final Pattern PROCESSORS = Pattern.compile(
            "(?i)(?<=\\d)\\h*(v?cpus?|v?cores?|\\((host|\\d+ (core|socket)s? ?[x×,] ?\\d+ (core|socket)s?)\\))$");
    private static final Pattern AMBIGUOUS = Pattern.compile("\\+?[1-9]\\d{0,2}[.,]\\d{3}");
    private static final Pattern SCIENTIFIC = Pattern.compile("\\d+([.,]\\d+)?[eE][+-]?\\d{1,2}");

    /// Parses a number, a sum of sizes, or the total in `900 GiB / 2 TiB`.
    static CellNumber parse(String text) {
        CellNumber number = parseSingle(text);
        return number.meanings.isEmpty()
                ? SizeExpression.parse(text)
                        .or(() -> SizeExpression.usedOfTotal(text).map(SizeExpression.UsedOfTotal::total))
                        .orElse(number)
                : number;
    }

    private static CellNumber parseSingle(String text) {
        if (WHOLE.matcher(text).matches()) {
            return new CellNumber(List.of(new BigDecimal(text)), text, Optional.empty());
        }
        if (text.length() > LONGEST) {
            return new CellNumber(List.of(), text, Optional.empty());
        }
        String plain = PROCESSORS
                .matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceFirst("");
        Matcher suffixed = WITH_UNIT.matcher(plain);
        Optional<SizeUnit> unit = suffixed.matches() ? SizeUnit.parse(suffixed.group(2)) : Optional.empty();
        String digits = unit.isPresent() ? suffixed.group(1) : plain;
        return new CellNumber(meanings(digits), digits, unit);
    }

    private static List<BigDecimal> meanings(String digits) {
        if (AMBIGUOUS.matcher(digits).matches()) {
            var fraction = new BigDecimal(digits.replace(',', '.'));
            return List.of(fraction, fraction.movePointRight(3));
        }
        return SCIENTIFIC.matcher(digits).matches()
                ? List.of(new BigDecimal(digits.replace(',', '.')))
                : WRITING.number(digits).value().stream().toList();
    }

    boolean isScientific() {
        return meanings.size() == 1 && (digits.indexOf('E') > 0 || digits.indexOf('e') > 0);
    }

    /// Returns the decimal sign that this number proves: `1,5` and `1.234.567` both prove a comma.
    Optional<Character> decimalSign() {
        int last = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
        if (meanings.size() != 1 || last < 0) {
            return Optional.empty();
        }
        char sign = digits.charAt(last);
        boolean groups = digits.indexOf(sign) != last;
        return Optional.of(groups == (sign == '.') ? ',' : '.');
    }

    /// Returns the meaning of an ambiguous number in a table with the given decimal sign.
    BigDecimal withDecimalSign(char sign) {
        return digits.indexOf(sign) >= 0 ? meanings.getFirst() : meanings.getLast();
    }
}
