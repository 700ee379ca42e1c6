package io.faultline.ui.course.roster;

import com.vaadin.flow.component.grid.Grid;
import com.vaadin.flow.component.grid.GridVariant;
import com.vaadin.flow.data.provider.ListDataProvider;
import com.vaadin.flow.data.renderer.LitRenderer;
import io.faultline.course.classes.Identity;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.course.membership.RosterMember;
import io.faultline.ui.shell.Ago;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Everybody in a class, how other systems know them, and whether they can sign in.
final class RosterGrid extends Grid<RosterMember> {

    private static final String NAME = """
            <span class="who" title="${item.name}">${item.name}</span>
            ${item.data ? html`<a class="learner-data xs" href="${item.data}"
                aria-label="Export or delete data of ${item.name}">Export or delete data</a>` : ''}""";

    private static final String ACTIONS = """
            <div class="roster-actions">
            ${item.enrolled ? html`
              <button class="btn small" aria-label="Rename ${item.name}" @click="${rename}">Rename…</button>
              <button class="btn small" aria-label="New code for ${item.name}" @click="${issue}">New code…</button>`
            : html`
              <button class="btn small" aria-label="Re-enroll ${item.name}" @click="${reenroll}">Re-enroll</button>`}
            <button class="btn small" aria-label="Merge ${item.name}" @click="${merge}">Merge…</button>
            ${item.removed ? '' : html`
              <button class="btn small" aria-label="Remove ${item.name}" @click="${remove}">Remove…</button>`}
            </div>""";

    private final Map<Column<RosterMember>, Function<Identity, String>> identities = new LinkedHashMap<>();

    /// Creates a read-only grid.
    ///
    /// @param dataPage returns the path of the page that exports or deletes a learner's data, or "" for no link
    RosterGrid(Instant now, Function<RosterMember, String> dataPage) {
        addClassNames("desk-grid", "roster");
        addThemeVariants(GridVariant.NO_BORDER);
        setSelectionMode(SelectionMode.NONE);
        setMultiSort(false);
        getElement().setAttribute("aria-label", "Roster");
        addColumn(LitRenderer.<RosterMember>of(NAME)
                        .withProperty("name", row -> row.person().name())
                        .withProperty("data", dataPage::apply))
                .setHeader("Learner")
                .setComparator(row -> row.person().name().toLowerCase(Locale.ROOT))
                .setWidth("170px")
                .setFlexGrow(3)
                .setFrozen(true)
                .setRowHeader(true);
        identity("ID number", Identity::studentId).setPartNameGenerator(_ -> "num");
        identity("Username", Identity::login);
        identity("Email", Identity::email);
        identity("Section", Identity::section);
        addColumn(LitRenderer.<RosterMember>of("""
                                <span class="${item.tag}">${item.status}</span>
                                <span class="roster-added dim xs">Added ${item.since}</span>""")
                        .withProperty("tag", row -> isUnremarkable(row.status()) ? "" : "tag")
                        .withProperty("status", row -> row.status().label())
                        .withProperty("since", row -> Ago.words(row.member().since(), now)))
                .setHeader("Status")
                .setComparator(Comparator.comparing(RosterMember::status)
                        .thenComparing(row -> row.member().since()))
                .setWidth("170px")
                .setFlexGrow(0);
        setEmptyStateText("No learners match your search.");
    }

    private static boolean isUnremarkable(LearnerStatus status) {
        return status == LearnerStatus.HAS_PHRASE
                || status == LearnerStatus.PLATFORM
                || status == LearnerStatus.EXTERNAL;
    }

    void addActions(RosterActions actions) {
        addColumn(LitRenderer.<RosterMember>of(ACTIONS)
                        .withProperty("name", row -> row.person().name())
                        .withProperty("enrolled", row -> row.member().isIn())
                        .withProperty("removed", row -> row.status() == LearnerStatus.REMOVED)
                        .withFunction("rename", actions::rename)
                        .withFunction("issue", actions::issueCode)
                        .withFunction("reenroll", actions::reenroll)
                        .withFunction("merge", actions::merge)
                        .withFunction("remove", row -> actions.remove(row)))
                .setKey("actions")
                .setHeader("Actions")
                .setWidth("370px")
                .setFlexGrow(0);
    }

    private Column<RosterMember> identity(String header, Function<Identity, String> value) {
        var column = addColumn(row -> value.apply(row.member().identity()))
                .setHeader(header)
                .setComparator(row -> value.apply(row.member().identity()).toLowerCase(Locale.ROOT))
                .setAutoWidth(true)
                .setFlexGrow(1);
        identities.put(column, value);
        return column;
    }

    /// A class that joined by its code has none of the ids that a list brings.
    void hideUnused(List<RosterMember> all) {
        identities.forEach((column, value) -> column.setVisible(all.stream()
                .anyMatch(row -> !value.apply(row.member().identity()).isEmpty())));
    }

    void show(List<RosterMember> rows) {
        setItems(new ListDataProvider<>(rows));
        recalculateColumnWidths();
    }

    /// Whether a text is in their name, their status or one of their ids.
    static boolean fits(RosterMember row, String text) {
        var wanted = text.strip().toLowerCase(Locale.ROOT);
        var identity = row.member().identity();
        return Stream.of(
                        row.person().name(),
                        row.status().label(),
                        identity.studentId(),
                        identity.login(),
                        identity.email(),
                        identity.section(),
                        identity.canvasId())
                .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains(wanted));
    }
}
