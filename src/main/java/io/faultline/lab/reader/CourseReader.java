package io.faultline.lab.reader;

import io.faultline.lab.course.CoursePlan;
import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.course.FinalExamPlan;
import io.faultline.lab.course.WhatIfLink;
import io.faultline.source.YamlEntry;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads the `title` and `units` of a catalog. Labs that are not offered are left out, and so are their units.
final class CourseReader {

    private static final Pattern UNIT_ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");

    private final List<String> known;
    private final List<String> offered;
    private final Set<String> unitIds = new HashSet<>();
    private final Set<String> placedLabs = new HashSet<>();
    private boolean hasTour;

    CourseReader(List<String> known, List<String> offered) {
        this.known = known;
        this.offered = offered;
    }

    CoursePlan read(YamlNode catalog, List<String> customers) {
        String title = catalog.optional("title").map(YamlNode::text).orElse("Course");
        List<CourseUnit> units = new ArrayList<>();
        for (YamlNode node : items(catalog, "units")) {
            if (!node.isMap()) {
                node.report(
                        "A unit needs an id, a title and a lab.", "Write it as: - { id: ID, title: TEXT, lab: ID }");
                continue;
            }
            CourseUnit unit = unit(node, units.size() + 1);
            if (unit.lab().map(offered::contains).orElse(true)) {
                units.add(unit);
            }
        }
        return units.isEmpty() ? CoursePlan.NONE : new CoursePlan(title, units, finalExam(catalog, customers, units));
    }

    private Optional<FinalExamPlan> finalExam(YamlNode catalog, List<String> customers, List<CourseUnit> units) {
        if (customers.isEmpty()) {
            return Optional.empty();
        }
        if (known.contains(FinalExamPlan.BUILD_ID)
                || unitIds.stream().anyMatch(id -> id.startsWith(FinalExamPlan.INCIDENT_NAME))) {
            catalog.report(
                    "The final exam needs the lab ID '" + FinalExamPlan.BUILD_ID
                            + "' and the unit IDs that start with '" + FinalExamPlan.INCIDENT_NAME + "'.",
                    "Rename that lab or unit.");
        }
        List<String> taught =
                units.stream().flatMap(unit -> unit.causes().stream()).toList();
        Set<String> pooled = new HashSet<>();
        List<List<String>> pools = new ArrayList<>();
        for (YamlNode pool : items(catalog, "examIncidents")) {
            for (YamlNode cause : pool.list()) {
                if (!taught.contains(cause.text())) {
                    cause.reportUnknown("The cause of a unit", taught);
                } else if (!pooled.add(cause.text())) {
                    cause.report(
                            "The cause '" + cause.text() + "' is listed twice.",
                            "Keep it in one pool, so that nobody draws it twice.");
                }
            }
            pools.add(pool.list().stream().map(YamlNode::text).toList());
        }
        return Optional.of(new FinalExamPlan(customers, List.copyOf(pools)));
    }

    private CourseUnit unit(YamlNode node, int number) {
        node.onlyKeys("id", "title", "summary", "icon", "tour", "lab", "causes", "incidentTitle", "practice", "whatIf");
        String id = id(node.required("id"));
        Optional<String> lab = Optional.empty();
        if (node.optional("tour").map(YamlNode::bool).orElse(false)) {
            checkTour(node);
        } else {
            lab = Optional.of(place(node.required("lab")));
        }
        String title = node.required("title").text();
        return new CourseUnit(
                number,
                id,
                title,
                node.optional("summary").map(YamlNode::text).orElse(""),
                node.optional("icon").map(CourseReader::icon).orElse(""),
                lab,
                causes(node),
                incidentTitle(node).orElse(title),
                items(node, "practice").stream()
                        .map(this::place)
                        .filter(offered::contains)
                        .toList(),
                node.optional("whatIf").map(CourseReader::whatIf),
                node.line());
    }

    private String id(YamlNode node) {
        String id = node.text();
        if (node.isText() && !UNIT_ID.matcher(id).matches()) {
            node.report(
                    "The unit ID '" + id + "' is not valid.", "Use up to 40 lowercase letters, digits and hyphens.");
        } else if (node.isText() && !unitIds.add(id)) {
            node.report("The unit '" + id + "' is listed twice.", "Give each unit its own ID.");
        }
        return id;
    }

    private void checkTour(YamlNode unit) {
        if (hasTour) {
            unit.required("tour").report("The tour is listed twice.", "Remove one of the two units.");
        }
        hasTour = true;
        for (String key : List.of("lab", "causes", "whatIf")) {
            unit.optional(key)
                    .ifPresent(value ->
                            value.report("The tour cannot have '" + key + "'.", "Move the key to a unit of its own."));
        }
    }

    private String place(YamlNode lab) {
        String id = lab.text();
        if (lab.isText() && !known.contains(id)) {
            lab.reportUnknown("The lab", known);
        } else if (lab.isText() && !placedLabs.add(id)) {
            lab.report("The lab '" + id + "' is in the course twice.", "List it in only one place under units.");
        }
        return id;
    }

    private static List<String> causes(YamlNode unit) {
        List<String> causes = new ArrayList<>();
        for (YamlNode cause : items(unit, "causes")) {
            if (causes.contains(cause.text())) {
                cause.report("The cause '" + cause.text() + "' is listed twice.", "Remove the duplicate.");
            }
            causes.add(cause.text());
        }
        return causes;
    }

    private static Optional<String> incidentTitle(YamlNode unit) {
        Optional<YamlNode> title = unit.optional("incidentTitle");
        if (items(unit, "causes").isEmpty()) {
            title.ifPresent(node -> node.report(
                    "A unit without 'causes' has no incident to name.", "Add 'causes', or remove 'incidentTitle'."));
        }
        return title.map(YamlNode::text);
    }

    private static WhatIfLink whatIf(YamlNode node) {
        node.onlyKeys("page", "values");
        YamlNode page = node.required("page");
        if (!WhatIfLink.PAGES.contains(page.text()) && page.isText()) {
            page.reportUnknown("The what-if page", WhatIfLink.PAGES);
        }
        Map<String, List<String>> values = new HashMap<>();
        for (YamlEntry entry : node.optional("values").map(YamlNode::entries).orElse(List.of())) {
            List<YamlNode> items = entry.value().isList() ? entry.value().list() : List.of(entry.value());
            values.put(entry.key(), items.stream().map(YamlNode::text).toList());
        }
        return new WhatIfLink(page.text(), values, node.line());
    }

    private static String icon(YamlNode icon) {
        if (!CourseUnit.ICONS.contains(icon.text()) && icon.isText()) {
            icon.reportUnknown("The icon", CourseUnit.ICONS);
        }
        return icon.text();
    }

    private static List<YamlNode> items(YamlNode node, String key) {
        return node.optional(key).map(YamlNode::list).orElse(List.of());
    }
}
