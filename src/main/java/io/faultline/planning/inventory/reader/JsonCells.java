package io.faultline.planning.inventory.reader;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Flattens a JSON object into cells, with headings such as `config.memoryMB` and `Total disks.size_gb`.
final class JsonCells {

    private static final int MAX_DEPTH = 4;
    private static final Pattern NESTED = Pattern.compile(HeadingWords.GROUP
            + "|(?i:v?cpus?|processors?|topology|memory|ram|storage|(os_?|boot_?|root_?)?disk|guest|os|power)");
    private static final Pattern DISKS =
            Pattern.compile("(?i)(?!.*(dvd|cd|floppy)).*(disk|drive|volume|storage|vhd).*");

    /// In Virtual Machine Manager, `Size` is only the space in use.
    private static final List<Pattern> DISK_SIZES = List.of(
            Pattern.compile("(?i)(disk_?)?(maximumsize|capacity|provisioned).*"),
            Pattern.compile("(?i)(disk_?|volume_?)?size.*|gb"));

    private final Map<String, Object> cells = new LinkedHashMap<>();

    private JsonCells() {}

    static Map<String, Object> of(JsonNode object) {
        var flat = new JsonCells();
        flat.add(object, "", 1);
        // The vSphere API states the provisioned space in two parts.
        for (String prefix : List.of("Summary.Storage.", "summary.storage.", "Storage.", "storage.")) {
            boolean upper = prefix.startsWith("S");
            if (flat.cells.get(prefix + (upper ? "Committed" : "committed")) instanceof BigDecimal used
                    && flat.cells.get(prefix + (upper ? "Uncommitted" : "uncommitted")) instanceof BigDecimal rest) {
                flat.cells.remove(prefix + (upper ? "Uncommitted" : "uncommitted"));
                flat.cells.putIfAbsent("Provisioned bytes", used.add(rest, MathContext.DECIMAL64));
            }
        }
        return flat.cells;
    }

    private void add(JsonNode object, String prefix, int depth) {
        object.properties().forEach(property -> cells.put(prefix + property.getKey(), value(property.getValue())));
        for (Map.Entry<String, JsonNode> property : object.properties()) {
            JsonNode node = property.getValue();
            String key = property.getKey();
            if (node.isEmpty()) {
                continue;
            }
            if ((node.isArray() || node.valueStream().allMatch(JsonNode::isObject))
                    && DISKS.matcher(key).matches()) {
                addDisks(
                        key,
                        node.valueStream()
                                .map(disk -> disk.path("value").isObject() ? disk.path("value") : disk)
                                .toList());
            } else if (node.isObject()
                    && depth < MAX_DEPTH
                    && NESTED.matcher(key).matches()) {
                add(node, prefix + key + ".", depth + 1);
            }
        }
    }

    private void addDisks(String key, List<JsonNode> disks) {
        Optional<String> size = DISK_SIZES.stream()
                .flatMap(pattern -> disks.stream()
                        .flatMap(disk -> disk.propertyNames().stream())
                        .filter(pattern.asMatchPredicate()))
                .findFirst();
        List<Object> sizes = disks.stream()
                .map(disk -> value(size.map(disk::path).orElse(disk)))
                .filter(value -> !value.equals(""))
                .toList();
        if (size.isPresent() || disks.stream().allMatch(JsonNode::isNumber)) {
            String heading = key.replaceFirst("(?i)_?(list|info)$", "") + "." + size.orElse("size");
            cells.put("Total " + heading, sum(sizes));
        }
    }

    /// Adds sizes that all have a unit or all have none. Others are listed, so that a note names them.
    private static Object sum(List<Object> sizes) {
        BigDecimal sum = BigDecimal.ZERO;
        Set<Boolean> withUnit = new HashSet<>();
        for (Object size : sizes) {
            CellNumber number = size instanceof BigDecimal typed
                    ? new CellNumber(List.of(typed), "", Optional.empty())
                    : CellNumber.parse(size.toString());
            withUnit.add(number.unit().isPresent());
            if (number.meanings().size() != 1 || withUnit.size() > 1) {
                return sizes.toString();
            }
            BigDecimal unit =
                    BigDecimal.valueOf(number.unit().orElse(SizeUnit.BYTES).bytes());
            sum = sum.add(number.meanings().getFirst().multiply(unit), MathContext.DECIMAL64);
        }
        return withUnit.contains(true) ? sum.toBigInteger() + " bytes" : sum;
    }

    /// A nested object stands for its name; an enumeration that went through remoting, for its `Value`.
    private static Object value(JsonNode node) {
        JsonNode scalar = node.isObject()
                ? node.path(Stream.of("Value", "Name", "name", "display_value", "value")
                        .filter(node::has)
                        .findFirst()
                        .orElse(""))
                : node;
        if (scalar.isNumber() && Double.isFinite(scalar.asDouble(Double.NaN))) {
            return node.path("unit").isString()
                    ? scalar.asString() + " " + node.path("unit").asString()
                    : scalar.decimalValue();
        }
        return scalar.isString() || scalar.isBoolean() ? scalar.asString() : "";
    }
}
