package io.faultline.ui.manual;

import io.faultline.advisor.library.RuleLibrary;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.springframework.http.ResponseEntity;

/// The manual as a reader receives it, loaded once for all tests.
final class ServedManual {
    static final Manual MANUAL = new Manual();
    static final ManualSite SITE = new ManualSite(MANUAL);

    private static final Map<String, Set<String>> IDS = new ConcurrentHashMap<>();

    private ServedManual() {}

    static Document open(String address) {
        return parse(SITE.respond(address, ""));
    }

    static Document search(String query) {
        return parse(SITE.respond("/help/search", query));
    }

    static Document parse(ResponseEntity<byte[]> response) {
        return Jsoup.parse(new String(Objects.requireNonNull(response.getBody()), StandardCharsets.UTF_8));
    }

    /// Returns whether an address is served and has the anchor, if one is given. A redirect does not count.
    static boolean resolves(String link) {
        if (link.startsWith("/rules/")) {
            return RuleLibrary.shipped()
                    .find(link.substring("/rules/".length()))
                    .isPresent();
        }
        String[] parts = link.split("#", 2);
        return SITE.respond(parts[0], "").getStatusCode().is2xxSuccessful()
                && (parts.length == 1
                        || IDS.computeIfAbsent(
                                        parts[0],
                                        page -> Set.copyOf(
                                                open(page).select("[id]").eachAttr("id")))
                                .contains(parts[1]));
    }
}
