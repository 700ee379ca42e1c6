package io.faultline.planning.report;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.BillLine.Flag;
import io.faultline.planning.result.bill.PurchaseKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A bill of materials in the output of `advise` and in a frozen record. Never rename or remove a key.
public final class BillOfMaterialsJson {

    /// Releases before 0.6.0 left the period to the user.
    private static final String UNNAMED_PERIOD = "billing period";

    private BillOfMaterialsJson() {}

    /// Returns the bill without the figures that are unknown. An incomplete sum is `partialTotal`, never `total`.
    public static ObjectNode write(BillOfMaterials bill) {
        ObjectNode root = JsonNodeFactory.instance
                .objectNode()
                .put("design", bill.design())
                .put("currency", bill.currency())
                .put("reservation", bill.reservation());
        if (!bill.period().equals(UNNAMED_PERIOD)) {
            root.put("period", bill.period());
        }
        ArrayNode items = root.putArray("items");
        for (BillLine item : bill.items()) {
            ObjectNode node = items.addObject()
                    .put("item", item.title())
                    .put("site", item.site().title())
                    .put("specification", item.specification())
                    .put("unit", item.kind().unit())
                    .put("note", BillOfMaterialsText.note(bill, item))
                    .put("priceKey", item.kind().priceKey())
                    .put("itemKey", item.itemKey())
                    .put("fallbackPrice", bill.hasFallbackPrice(item))
                    .put("disputed", item.disputed());
            if (item.recurring()) {
                node.put("recurring", true);
            }
            if (item.flags().contains(Flag.MINOR)) {
                node.put("minor", true);
            }
            if (item.quantity() > 0) {
                node.put("quantity", item.quantity());
            }
            bill.unitPrice(item).ifPresent(price -> node.put("unitPrice", price));
            bill.amount(item).ifPresent(amount -> node.put("amount", amount));
        }
        BillOfMaterialsText.lacking(bill).forEach(root.putArray("lacking")::add);
        writeTotal(root.putObject("oneTime"), bill.oneTime());
        if (!bill.recurring().items().isEmpty()) {
            writeTotal(root.putObject("recurring"), bill.recurring());
        }
        if (!bill.notes().isEmpty()) {
            bill.notes().forEach(root.putArray("notes")::add);
        }
        return root;
    }

    private static void writeTotal(ObjectNode node, BillOfMaterials bill) {
        bill.sum().ifPresent(sum -> node.put(bill.omitted().isEmpty() ? "total" : "partialTotal", sum));
        BillOfMaterialsText.lacking(bill).forEach(node.putArray("lacking")::add);
    }

    /// Reads a frozen bill. Its lines have no sizes, and it has only the prices that it uses.
    static BillOfMaterials read(JsonNode root) {
        List<BillLine> lines = new ArrayList<>();
        Map<String, BigDecimal> ofKinds = new HashMap<>();
        Map<String, BigDecimal> ofItems = new HashMap<>();
        for (JsonNode node : root.path("items")) {
            BillLine line = readLine(node);
            lines.add(line);
            boolean own =
                    !line.pricedAs().isEmpty() && !node.path("fallbackPrice").asBoolean(false);
            if (node.has("unitPrice")) {
                String key = own ? line.itemKey() : line.kind().priceKey();
                (own ? ofItems : ofKinds).put(key, node.get("unitPrice").decimalValue());
            }
        }
        String design = root.path("design").asString("");
        var prices = new UnitPrices(root.path("currency").asString(""), ofKinds, ofItems, List.of());
        String reservation = root.path("reservation").asString("");
        List<String> notes =
                root.path("notes").valueStream().map(JsonNode::asString).toList();
        // A record of an earlier release keeps the partial totals that were signed.
        return root.has("period")
                ? BillOfMaterials.of(design, prices, List.copyOf(lines), reservation, notes)
                : new BillOfMaterials(
                        design, prices, List.copyOf(lines), reservation, notes, UNNAMED_PERIOD, List.of());
    }

    private static BillLine readLine(JsonNode node) {
        String title = node.path("item").asString("").replace(" (to confirm)", "");
        return new BillLine(
                byTitle(PurchaseKind.values(), PurchaseKind::title, title),
                byTitle(
                        BillLine.Site.values(),
                        BillLine.Site::title,
                        node.path("site").asString("")),
                node.path("quantity").asLong(0),
                0,
                BillLine.Sizes.NONE,
                node.path("specification").asString(""),
                node.path("note")
                        .asString("")
                        .replace(BillOfMaterialsText.FALLBACK_NOTE, "")
                        .strip(),
                "",
                Stream.of(Flag.DISPUTED, Flag.RECURRING, Flag.MINOR)
                        .filter(flag ->
                                node.path(flag.name().toLowerCase(Locale.ROOT)).asBoolean(false))
                        .collect(Collectors.toUnmodifiableSet()),
                node.path("itemKey").asString(""));
    }

    private static <T> T byTitle(T[] values, Function<T, String> title, String stored) {
        return Stream.of(values)
                .filter(value -> title.apply(value).equals(stored))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The stored bill has an unknown item or site."));
    }
}
