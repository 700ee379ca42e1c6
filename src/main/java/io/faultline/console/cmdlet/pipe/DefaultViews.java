package io.faultline.console.cmdlet.pipe;

import io.faultline.console.Rows;
import io.faultline.console.rows.Column;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Version;
import java.util.List;

/// PowerShell's table views with fixed column widths: for hashtables, groups and versions.
public final class DefaultViews {
    private static final List<Column> ENTRY = List.of(left("Name", 30), left("Value", 0));
    private static final List<Column> PAIR = List.of(Column.of("Key"), Column.of("Value"));
    private static final Column COUNT = new Column("Count", "Count", 1, true, 5);
    private static final List<Column> GROUP = List.of(COUNT, left("Name", 25), left("Group", 0));
    private static final List<Column> VERSION =
            List.of(left("Major", 6), left("Minor", 6), left("Build", 6), left("Revision", 8));

    private DefaultViews() {}

    private static Column left(String property, int width) {
        return new Column(property, property, 1, false, width);
    }

    /// Gives a listing the view of its objects, unless a script has chosen the columns or a list.
    public static Listing apply(Listing listing) {
        if (listing.rows().isEmpty() || !listing.columns().isEmpty() || listing.format() == Rows.Format.LIST) {
            return listing;
        }
        if (listing.rows().stream().allMatch(row -> Objects.value(row) instanceof Version)) {
            return listing.with(listing.rows().stream()
                            .map(row -> Version.of(Objects.value(row)).properties())
                            .toList())
                    .shown(VERSION, Rows.Format.TABLE);
        }
        Row first = listing.rows().getFirst();
        if (GroupObject.isGroup(first)) {
            return listing.shown(first.names().contains("Group") ? GROUP : GROUP.subList(0, 2), Rows.Format.TABLE);
        }
        if (first.kind() == Kind.ENTRY) {
            return listing.shown(Objects.isPair(first) ? PAIR : ENTRY, Rows.Format.TABLE);
        }
        return listing;
    }
}
