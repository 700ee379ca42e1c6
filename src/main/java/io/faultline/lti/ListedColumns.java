package io.faultline.lti;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/// Reads a platform's list of grade columns.
@NullMarked
final class ListedColumns {

    private ListedColumns() {}

    static Optional<JsonNode> find(List<JsonNode> listed, String url) {
        return listed.stream()
                .filter(column -> isSame(PlatformJson.text(column.path("id")), url))
                .findFirst();
    }

    static boolean hasActivity(JsonNode column) {
        return !column.path("resourceLinkId").asString("").isEmpty();
    }

    /// Returns whether the list shows that a column belongs to no activity, as those that Faultline creates.
    static boolean isWithoutActivity(List<JsonNode> listed, String url) {
        return find(listed, url).filter(column -> !hasActivity(column)).isPresent();
    }

    /// A launch and the list may name one column under different host names.
    static boolean isSame(String url, String other) {
        return withoutHost(url).equals(withoutHost(other));
    }

    private static String withoutHost(String url) {
        return url.replaceFirst("^[^/]*//[^/]*", "");
    }
}
