package io.faultline.planning.inventory.reader;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Adds up a size that is written with labels or in parts, such as `20 GB OS + 2 × 40 GB data`.
final class SizeExpression {
    private static final int LONGEST = 160;

    /// Other words, such as "free", "each" or "max", may change what the number means.
    private static final String LABEL =
            "(?:os|system|root|boot|data|logs?|db|swap|temp|cache|backup|media|osd|ceph|ssd|hdd"
                    + "|nvme|sas|sata|scsi|disks?|storage|thin|thick|fixed|static|vhdx?|vmdk|qcow2|zfs|lvm|local|ram|memory|ddr\\d)\\b|[c-z]:";

    private static final Pattern TERM = Pattern.compile("(?i) *(?<prefix>(?:" + LABEL + "):? *)?"
            + "(?:(?<before>\\d{1,2}) *[x×*] *)?(?<size>\\d{1,9}(?:[.,]\\d{1,2})?) *(?<unit>[mgt](?:i?b|i|o)?)\\b"
            + "(?: *[x×*] *(?<after>\\d{1,2})\\b)?(?<label>(?:[ (-]+(?:" + LABEL + ")\\)?)*) *(?<join>[+,;](?=.))?");

    /// Memory is never added to another size, as in `8 GB RAM + 100 GB disk` or `8 GB + 2 GB swap`.
    private static final Pattern MEMORY = Pattern.compile("(?i)ram|memory|ddr|swap");

    private static final String SIZE = "(\\d[\\d.,]{0,12} *[kmgt](?:i?b|i|o)?)";
    private static final Pattern USED_OF_TOTAL = Pattern.compile(
            "(?i)" + SIZE + "(?: used)?(?: */ *| (?:out )?of )" + SIZE + "(?: total| used)?(?: *\\([\\d.,]+ ?%\\))?");

    /// The two sizes in a cell such as `900 GiB / 2 TiB`.
    record UsedOfTotal(CellNumber used, CellNumber total) {}

    private SizeExpression() {}

    /// Returns empty unless both sizes have a unit, and the first can be a part of the second.
    static Optional<UsedOfTotal> usedOfTotal(String text) {
        Matcher sizes = USED_OF_TOTAL.matcher(text);
        if (!sizes.matches()) {
            return Optional.empty();
        }
        var pair = new UsedOfTotal(CellNumber.parse(sizes.group(1)), CellNumber.parse(sizes.group(2)));
        return leastBytes(pair.used()) <= leastBytes(pair.total()) ? Optional.of(pair) : Optional.empty();
    }

    private static double leastBytes(CellNumber size) {
        return size.meanings().isEmpty() || size.unit().isEmpty()
                ? Double.NaN
                : size.meanings().getFirst().doubleValue() * size.unit().get().bytes();
    }

    /// Returns the sum in the unit of the first part; empty for a range, alternatives or any other text.
    static Optional<CellNumber> parse(String text) {
        if (text.length() > LONGEST) {
            return Optional.empty();
        }
        Matcher term = TERM.matcher(text);
        Optional<SizeUnit> first = Optional.empty();
        double bytes = 0;
        for (int at = 0; at < text.length(); at = term.end()) {
            if (!term.region(at, text.length()).lookingAt()
                    || (at > 0 && MEMORY.matcher(text).find())) {
                return Optional.empty();
            }
            boolean labeled =
                    term.group("prefix") != null || !term.group("label").isEmpty();
            if (term.end() < text.length() && !labeled && !"+".equals(term.group("join"))) {
                return Optional.empty();
            }
            Optional<SizeUnit> unit = SizeUnit.parse(term.group("unit"));
            first = first.or(() -> unit);
            bytes += Double.parseDouble(term.group("size").replace(',', '.'))
                    * unit.orElseThrow().bytes()
                    * factor(term.group("before"))
                    * factor(term.group("after"));
        }
        double sum = bytes;
        return first.map(
                unit -> new CellNumber(List.of(BigDecimal.valueOf(sum / unit.bytes())), "", Optional.of(unit)));
    }

    private static int factor(@Nullable String digits) {
        return digits == null ? 1 : Integer.parseInt(digits);
    }
}
