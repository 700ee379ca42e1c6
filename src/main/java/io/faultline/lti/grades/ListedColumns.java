package io.faultline.lti.grades;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/// Reads a platform's list of grade columns.
@NullMarked
public final class ListedColumns {

    private ListedColumns() {}

    public static Optional<JsonNode> find(List<JsonNode> listed, String url) {
        return listed.stream()
                .filter(column -> isSame(column.path("id").asString(""), url))
                .findFirst();
    }

    public static boolean hasActivity(JsonNode column) {
        return !column.path("resourceLinkId").asString("").isEmpty();
    }

    /// Returns whether the list shows that a column belongs to no activity, as those that Faultline creates.
    public static boolean isWithoutActivity(List<JsonNode> listed, String url) {
        return find(listed, url).filter(column -> !hasActivity(column)).isPresent();
    }

    /// A launch and the list may name one column under different host names.
    public static boolean isSame(String url, String other) {
        return withoutHost(url).equals(withoutHost(other));
    }

    private static String withoutHost(String url) {
        return url.replaceFirst("^[^/]*//[^/]*", "");
    }
}
