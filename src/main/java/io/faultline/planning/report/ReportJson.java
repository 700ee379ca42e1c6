package io.faultline.planning.report;

import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.ReportBlock.DiagramSite;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.diagram.DiagramLayer;
import io.faultline.planning.result.verdict.VerdictState;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The form in which a frozen decision is stored. Every later build must read it: add keys with a default, and never
/// rename or remove one. The names are written out here, so renaming a record does not change the format.
public final class ReportJson {

    private static final int VERSION = 1;
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private ReportJson() {}

    public static String write(Report report) {
        return JSON.writeValueAsString(tree(report));
    }

    /// Writes a report with what the facilitator entered for it, from which the next version starts.
    public static String write(Report report, DecisionNotes entered) {
        ObjectNode root = tree(report);
        ObjectNode notes = root.putObject("notes")
                .put("decidedBy", entered.decidedBy())
                .put("reason", entered.reason())
                .put("objections", entered.objections());
        entered.review().ifPresent(date -> notes.put("review", date.toString()));
        return JSON.writeValueAsString(root);
    }

    /// Reads what was entered for a stored report. A report of an earlier release has no entries.
    public static DecisionNotes readNotes(String json) {
        JsonNode notes;
        try {
            notes = JSON.readTree(json).path("notes");
        } catch (JacksonException _) {
            throw new IllegalArgumentException("The stored report is not valid JSON.");
        }
        return new DecisionNotes(
                "",
                Optional.empty(),
                text(notes, "decidedBy"),
                text(notes, "reason"),
                text(notes, "objections"),
                Optional.ofNullable(notes.get("review")).map(date -> LocalDate.parse(date.asString())),
                List.of(),
                List.of());
    }

    private static ObjectNode tree(Report report) {
        ObjectNode root = JSON.createObjectNode()
                .put("version", VERSION)
                .put("title", report.title())
                .put("subject", report.subject())
                .put("byline", report.byline());
        putObjects(root, "summary", report.summary(), ReportJson::writeSection);
        putObjects(root, "details", report.details(), ReportJson::writeSection);
        if (!report.fullDetails().isEmpty()) {
            putObjects(root, "fullDetails", report.fullDetails(), ReportJson::writeSection);
        }
        report.vmTable().ifPresent(table -> writeVmTable(table, root.putObject("vmTable")));
        report.billOfMaterials().ifPresent(bill -> root.set("billOfMaterials", BillOfMaterialsJson.write(bill)));
        return root;
    }

    /// Reads a stored report.
    ///
    /// @throws IllegalArgumentException if the text is not a report of this or an earlier version; the message does
    ///     not quote the text, which may be confidential
    public static Report read(String json) {
        try {
            JsonNode root = JSON.readTree(json);
            int version = root.path("version").asInt(0);
            if (version < 1 || version > VERSION) {
                throw new IllegalArgumentException("The stored report has format version " + version
                        + "; this build reads versions 1 to " + VERSION + ".");
            }
            return new Report(
                    text(root, "title"),
                    text(root, "subject"),
                    text(root, "byline"),
                    list(root.path("summary"), ReportJson::readSection),
                    list(root.path("details"), ReportJson::readSection),
                    list(root.path("fullDetails"), ReportJson::readSection),
                    Optional.ofNullable(root.get("vmTable")).map(ReportJson::readVmTable),
                    Optional.ofNullable(root.get("billOfMaterials")).map(BillOfMaterialsJson::read));
        } catch (JacksonException _) {
            throw new IllegalArgumentException("The stored report is not valid JSON.");
        }
    }

    private static void writeSection(ReportSection section, ObjectNode node) {
        node.put("level", section.level()).put("title", section.title());
        putObjects(node, "blocks", section.blocks(), ReportJson::writeBlock);
    }

    private static ReportSection readSection(JsonNode node) {
        return new ReportSection(
                node.path("level").asInt(2), text(node, "title"), list(node.path("blocks"), ReportJson::readBlock));
    }

    private static void writeBlock(ReportBlock block, ObjectNode node) {
        switch (block) {
            case ReportBlock.Prose(String text) -> node.put("type", "paragraph").put("text", text);
            case ReportBlock.Notice(String text) -> node.put("type", "notice").put("text", text);
            case ReportBlock.NewPage _ -> node.put("type", "newPage");
            case ReportBlock.Numbered(List<String> items) -> putTexts(node.put("type", "numbered"), "items", items);
            case ReportBlock.PageBreak _ -> node.put("type", "pageBreak");
            case ReportBlock.Signatures(List<String> roles) -> putTexts(node.put("type", "signatures"), "roles", roles);
            case ReportBlock.Quote(String text) -> node.put("type", "quote").put("text", text);
            case ReportBlock.ScenarioFile(String yaml) ->
                node.put("type", "scenario").put("text", yaml);
            case ReportBlock.Links(List<String> addresses) ->
                putTexts(node.put("type", "links"), "addresses", addresses);
            case ReportBlock.Bullets(List<Bullet> items) ->
                putObjects(
                        node.put("type", "list"),
                        "items",
                        items,
                        (item, target) -> putTexts(target.put("text", item.text()), "details", item.details()));
            case ReportBlock.Table(List<String> columns, List<TableRow> rows) -> {
                putTexts(node.put("type", "table"), "columns", columns);
                putObjects(node, "rows", rows, ReportJson::writeRow);
            }
            case ReportBlock.Diagram(List<DiagramSite> sites, String witness) ->
                putObjects(node.put("type", "diagram").put("witness", witness), "sites", sites, ReportJson::writeSite);
        }
    }

    private static ReportBlock readBlock(JsonNode node) {
        return switch (text(node, "type")) {
            case "paragraph" -> new ReportBlock.Prose(text(node, "text"));
            case "notice" -> new ReportBlock.Notice(text(node, "text"));
            case "newPage" -> new ReportBlock.NewPage();
            case "numbered" -> new ReportBlock.Numbered(texts(node, "items"));
            case "pageBreak" -> new ReportBlock.PageBreak();
            case "signatures" -> new ReportBlock.Signatures(texts(node, "roles"));
            case "quote" -> new ReportBlock.Quote(text(node, "text"));
            case "scenario" -> new ReportBlock.ScenarioFile(text(node, "text"));
            case "links" -> new ReportBlock.Links(texts(node, "addresses"));
            case "list" ->
                new ReportBlock.Bullets(
                        list(node.path("items"), item -> new Bullet(text(item, "text"), texts(item, "details"))));
            case "table" -> new ReportBlock.Table(texts(node, "columns"), list(node.path("rows"), ReportJson::readRow));
            case "diagram" ->
                new ReportBlock.Diagram(list(node.path("sites"), ReportJson::readSite), text(node, "witness"));
            default -> throw new IllegalArgumentException("The stored report has a block of an unknown type.");
        };
    }

    private static void writeRow(TableRow row, ObjectNode node) {
        putTexts(node, "cells", row.cells());
        row.verdict().ifPresent(state -> node.put("verdict", name(state)));
        if (!row.note().isEmpty()) {
            node.put("note", row.note());
        }
    }

    private static TableRow readRow(JsonNode node) {
        return new TableRow(
                texts(node, "cells"),
                Stream.of(VerdictState.values())
                        .filter(state -> name(state).equals(text(node, "verdict")))
                        .findFirst(),
                text(node, "note"));
    }

    private static String name(VerdictState state) {
        return switch (state) {
            case MET -> "met";
            case MET_IF -> "metIf";
            case UNKNOWN -> "unknown";
            case NOT_MET -> "notMet";
        };
    }

    private static void writeSite(DiagramSite site, ObjectNode node) {
        putObjects(
                node.put("name", site.name()).put("link", site.link()),
                "layers",
                site.layers(),
                (layer, target) -> target.put("label", layer.label())
                        .put("detail", layer.detail())
                        .put("hosts", layer.hosts()));
    }

    private static DiagramSite readSite(JsonNode node) {
        return new DiagramSite(
                text(node, "name"),
                text(node, "link"),
                list(
                        node.path("layers"),
                        layer -> new DiagramLayer(
                                text(layer, "label"),
                                text(layer, "detail"),
                                layer.path("hosts").asInt(0))));
    }

    private static void writeVmTable(VmTable table, ObjectNode node) {
        putTexts(node, "columns", table.columns());
        ArrayNode rows = node.putArray("rows");
        for (List<VmTable.Value> row : table.rows()) {
            ArrayNode cells = rows.addArray();
            for (VmTable.Value value : row) {
                switch (value) {
                    case VmTable.Text(String text) -> cells.add(text);
                    case VmTable.Amount(double amount) -> cells.add(amount);
                }
            }
        }
    }

    private static VmTable readVmTable(JsonNode node) {
        return new VmTable(texts(node, "columns"), list(node.path("rows"), row -> list(row, ReportJson::readValue)));
    }

    private static VmTable.Value readValue(JsonNode cell) {
        return cell.isNumber() ? new VmTable.Amount(cell.asDouble()) : new VmTable.Text(cell.asString(""));
    }

    private static <T> void putObjects(ObjectNode node, String key, List<T> items, BiConsumer<T, ObjectNode> writer) {
        ArrayNode array = node.putArray(key);
        items.forEach(item -> writer.accept(item, array.addObject()));
    }

    private static void putTexts(ObjectNode node, String key, List<String> texts) {
        texts.forEach(node.putArray(key)::add);
    }

    private static <T> List<T> list(JsonNode array, Function<JsonNode, T> reader) {
        return array.valueStream().map(reader).toList();
    }

    private static List<String> texts(JsonNode node, String key) {
        return list(node.path(key), item -> item.asString(""));
    }

    private static String text(JsonNode node, String key) {
        return node.path(key).asString("");
    }
}
