package io.faultline.console.cmdlet.pipe;

import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.values.Texts;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// ConvertTo-Html: objects as the lines of an HTML page or table.
final class ConvertToHtml {
    private ConvertToHtml() {}

    static Cmdlet cmdlet() {
        return Cmdlet.of(
                "ConvertTo-Html",
                Module.UTILITY,
                "Converts objects to HTML.",
                "Get-VM | ConvertTo-Html Name, State -Fragment",
                (Body.Filter) ConvertToHtml::apply,
                PipeCmdlets.property(),
                Parameter.expression("Head", "Specifies the content of the head element.")
                        .at(1),
                Parameter.expression("Title", "Specifies the title. It is ignored if you use -Head.")
                        .at(2),
                Parameter.expression("Body", "Specifies the text at the beginning of the body element.")
                        .at(3),
                Parameter.choice("As", "System.String", new String[] {"Table", "List"}, "Specifies the layout."),
                Parameter.expression("PreContent", "Specifies the text before the table."),
                Parameter.expression("PostContent", "Specifies the text after the table."),
                Parameter.expression("CssUri", "Specifies the address of a style sheet."),
                Parameter.flag("Fragment", "Omits the html, head and body elements."));
    }

    private static Listing apply(Call call, Listing input) {
        List<@Nullable Object> lines = new ArrayList<>();
        if (!call.has("Fragment")) {
            lines.add(
                    "<!DOCTYPE html PUBLIC \"-//W3C//DTD XHTML 1.0 Strict//EN\"  \"http://www.w3.org/TR/xhtml1/DTD/xhtml1-strict.dtd\">");
            lines.add("<html xmlns=\"http://www.w3.org/1999/xhtml\">");
            lines.add("<head>");
            String title = call.has("Title") ? Cells.text(call.value("Title")) : "HTML TABLE";
            lines.addAll(Objects.list(call.has("Head") ? call.value("Head") : "<title>" + title + "</title>"));
            if (call.has("CssUri")) {
                lines.add("<link rel=\"stylesheet\" type=\"text/css\" href=\"" + Cells.text(call.value("CssUri"))
                        + "\" />");
            }
            lines.add("</head><body>");
            lines.addAll(Objects.list(call.value("Body")));
        }
        lines.addAll(Objects.list(call.value("PreContent")));
        lines.add("<table>");
        List<Chosen> chosen = Chosen.of(call, "Property", input);
        List<Row> rows = chosen.isEmpty() ? input.rows() : Chosen.rows(input.rows(), chosen);
        if (!rows.isEmpty()) {
            lines.addAll(call.text("As").orElse("").equals("List") ? list(rows) : table(rows));
        }
        lines.add("</table>");
        lines.addAll(Objects.list(call.value("PostContent")));
        if (!call.has("Fragment")) {
            lines.add("</body></html>");
        }
        return Listing.of(
                lines.stream().map(line -> Objects.row(Cells.text(line))).toList(), input.errors());
    }

    private static List<String> table(List<Row> rows) {
        List<String> names = ConvertTo.columns(rows.getFirst());
        List<String> lines = new ArrayList<>();
        lines.add("<colgroup>" + "<col/>".repeat(names.size()) + "</colgroup>");
        lines.add("<tr>" + Cells.joined(names, "", name -> element("th", name)) + "</tr>");
        for (Row row : rows) {
            lines.add("<tr>" + Cells.joined(names, "", name -> element("td", Chosen.read(row, name))) + "</tr>");
        }
        return lines;
    }

    private static List<String> list(List<Row> rows) {
        List<String> lines = new ArrayList<>();
        for (Row row : rows) {
            if (!lines.isEmpty()) {
                lines.add("<tr><td><hr></td></tr>");
            }
            for (String name : ConvertTo.columns(rows.getFirst())) {
                lines.add(Budget.track(
                        "<tr>" + element("td", name + ":") + element("td", Chosen.read(row, name)) + "</tr>"));
            }
        }
        return lines;
    }

    private static String element(String tag, @Nullable Object value) {
        String text = Texts.htmlEncoded(ConvertTo.text(value));
        return "<" + tag + ">" + text + "</" + tag + ">";
    }
}
