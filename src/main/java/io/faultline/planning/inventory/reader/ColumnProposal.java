package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.reader.ColumnMapping.MappedColumn;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Chooses among the columns whose headings suggest a [VmField], by the values in the first rows.
final class ColumnProposal {

    /// Rates in bits are written like `Mb/s` or `Mbps`.
    private static final Pattern BITS = Pattern.compile("[kKMG]b(?:ps|/s)");

    private static final Pattern UNLIKELY_NAME = Pattern.compile("(?i)(vm-)?\\d+|true|false|yes|no|[xyn]");
    private static final Pattern POWER_STATE = Pattern.compile("(?i)powered[ _]?(on|off)|running|stopped|suspended");
    private static final Pattern OF_SOFTWARE = Pattern.compile("(?i)tools|agent|service|backup");
    private static final Pattern FIRST_DISK = Pattern.compile(HeadingWords.FIRST_DISK);
    private static final Pattern ONE_DISK = Pattern.compile(HeadingWords.FIRST_DISK + "|" + HeadingWords.FURTHER_DISK);

    private static final Pattern VAGUE_NAME =
            Pattern.compile("system(name)?|guest|server|machine|instance|(display|workload)?name");
    private static final Pattern COMPUTER_NAME = Pattern.compile("(host|computer|server|machine|dns|netbios)name|fqdn");
    private static final Pattern VAGUE_OS = Pattern.compile("system|guest|platform|image|distro|distribution");
    private static final Pattern OS_NAME = Pattern.compile(
            "(?i)(microsoft )?(windows|linux|ubuntu|debian|centos|rhel|red hat|suse|rocky|freebsd)([ \\d][^:]*)?");
    private static final Pattern GUEST_SETTING = Pattern.compile("(sub)?netmask|(default)?gateway|dnsservers?");
    private static final Pattern HOST_NAME = Pattern.compile("(?i)hv|hyp|esx|host|node|pve|kvm");

    private ColumnProposal() {}

    static ColumnMapping of(TablePreview table) {
        Map<VmField, MappedColumn> columns = new EnumMap<>(VmField.class);
        VmField.candidates(table.headings())
                .forEach((field, headings) -> headings.stream()
                        .filter(heading -> columns.values().stream()
                                .noneMatch(taken -> taken.heading().equals(heading)))
                        .filter(heading -> fits(table, field, heading, columns.get(VmField.NAME)))
                        .min(Comparator.comparing(heading -> isLastResort(table, field, heading)))
                        .ifPresent(heading -> columns.put(field, table.column(field, heading))));
        table.headings().stream()
                .filter(heading -> !OF_SOFTWARE.matcher(heading).find()
                        && !table.values(heading).isEmpty())
                .filter(heading -> table.values(heading).stream().allMatch(POWER_STATE.asMatchPredicate()))
                .findFirst()
                .ifPresent(heading -> columns.putIfAbsent(VmField.STATE, table.column(VmField.STATE, heading)));
        table.headingsLike(VAGUE_OS)
                .filter(heading ->
                        !new ColumnMapping(columns).headings().contains(heading) && namesSystems(table, heading))
                .findFirst()
                .ifPresent(heading -> columns.putIfAbsent(VmField.OS, table.column(VmField.OS, heading)));
        MappedColumn node = columns.get(VmField.HOST);
        if (node != null && !columns.containsKey(VmField.NAME) && namesVirtualNodes(table, node.heading())) {
            columns.remove(VmField.HOST);
            columns.put(VmField.NAME, node);
        }
        return new ColumnMapping(columns);
    }

    /// Returns whether a column `Node` names the VMs of a guest cluster, each with its virtual processors.
    private static boolean namesVirtualNodes(TablePreview table, String heading) {
        return HeadingWords.key(heading).equals("node")
                && table.headings().stream().map(HeadingWords::key).anyMatch(key -> key.matches("vcpus?"))
                && distinct(table, heading) == table.rows().size();
    }

    private static boolean fits(TablePreview table, VmField field, String heading, @Nullable MappedColumn name) {
        boolean empty = table.values(heading).isEmpty();
        return switch (field) {
            case MEMORY, DISK, USED ->
                empty
                        || table.numbers(heading).findAny().isPresent()
                        || TablePreview.statedUnit(heading).isPresent();
            case PROCESSORS ->
                empty
                        || 2
                                        * table.numbers(heading)
                                                .filter(count -> count == Math.rint(count))
                                                .count()
                                >= table.values(heading).size();
            case WRITES ->
                heading.matches("(?i).*(/s|ps|second)\\W*")
                        && !BITS.matcher(heading).find()
                        && !table.column(field, heading).unitGuessed();
            case HOST -> name == null || !namesGuests(table, heading, name.heading());
            case NAME -> !namesGroups(table, heading);
            case CLUSTER, STATE, OS, VOLUME -> true;
        };
    }

    /// Returns whether a column such as `System` classifies the VMs that another column names.
    private static boolean namesGroups(TablePreview table, String heading) {
        return VAGUE_NAME.matcher(HeadingWords.key(heading)).matches()
                && (4 * distinct(table, heading) <= 3 * table.values(heading).size()
                        || (VAGUE_OS.matcher(HeadingWords.key(heading)).matches() && namesSystems(table, heading)))
                && table.headingsLike(COMPUTER_NAME)
                        .anyMatch(other ->
                                10 * distinct(table, other) > 9 * table.rows().size()
                                        && !table.values(other).stream().allMatch(HOST_NAME.asPredicate()));
    }

    private static int distinct(TablePreview table, String heading) {
        return Set.copyOf(table.values(heading)).size();
    }

    private static boolean namesSystems(TablePreview table, String heading) {
        return !table.values(heading).isEmpty()
                && table.values(heading).stream().allMatch(OS_NAME.asMatchPredicate());
    }

    private static boolean isLastResort(TablePreview table, VmField field, String heading) {
        return (field.hasUnit() || field == VmField.PROCESSORS)
                ? !table.hasAmounts(heading)
                : table.values(heading).stream()
                        .allMatch(value -> field == VmField.NAME
                                && UNLIKELY_NAME.matcher(value).matches());
    }

    /// Returns whether a column such as `Hostname` has the names of the guests instead of their hosts.
    private static boolean namesGuests(TablePreview table, String heading, String nameHeading) {
        if (!Set.of("hostname", "computername").contains(HeadingWords.key(heading))) {
            return false;
        }
        List<String> hosts =
                table.values(heading).stream().map(ColumnProposal::shortName).toList();
        long likeVms = table.values(nameHeading).stream()
                .map(ColumnProposal::shortName)
                .filter(hosts::contains)
                .count();
        boolean namesOnly = VmField.candidates(table.headings())
                        .getOrDefault(VmField.MEMORY, List.of())
                        .isEmpty()
                && hosts.stream().noneMatch(HOST_NAME.asPredicate());
        // A table that configures the guests' network also sets their host names.
        boolean ofGuests = likeVms > 0
                || (table.headingsLike(GUEST_SETTING).findAny().isPresent()
                        && hosts.stream().noneMatch(HOST_NAME.asPredicate()));
        return 2 * likeVms > hosts.size()
                || ((hosts.size() > 4 || namesOnly || ofGuests) && distinct(table, heading) == hosts.size());
    }

    private static String shortName(String name) {
        return name.toLowerCase(Locale.ROOT).replaceFirst("\\..*", "");
    }

    /// Returns the columns of a VM's other disks, unless the given column is their total.
    static List<String> furtherDisks(TablePreview table, String heading) {
        String key = HeadingWords.key(heading);
        boolean total = !ONE_DISK.matcher(key).matches()
                && (key.matches(".*(total|provisioned).*")
                        || table.headingsLike(FIRST_DISK).anyMatch(table::hasAmounts));
        return table.headingsLike(ONE_DISK)
                .filter(other -> !total && !other.equals(heading))
                .filter(other -> table.hasAmounts(other) || table.values(other).isEmpty())
                .toList();
    }

    /// Returns the column of cores for each of the sockets that the given column counts.
    static Optional<String> coresEach(TablePreview table, String heading) {
        String key = HeadingWords.key(heading);
        if (key.matches(".*(core|total|logical).*")) {
            return Optional.empty();
        }
        String factor = key.contains("socket")
                ? "(cores?|vcpus)per(socket|cpu|processor)|topologycores"
                : key.contains("vcpu") ? "cores?pervcpu" : "cores?per(cpu|processor)";
        return table.headingsLike(Pattern.compile(".*(" + factor + ")"))
                .filter(table::hasAmounts)
                .findFirst();
    }
}
