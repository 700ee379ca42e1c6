package io.faultline.journeys;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Frame;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.faultline.Sweep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What axe calls serious or critical on a page and in its frames, in the dark and in the light. It runs in the page
/// itself: the library's own way opens a browser window for each result.
final class Axe {
    /// Half of its time goes into reading the same few colours, thousands of times.
    private static final String KNOWN_COLOURS = """
            ;(() => {
              const color = axe.commons.color.Color.prototype;
              const read = color.parseString;
              const known = new Map();
              color.parseString = function (text) {
                if (!known.has(text)) {
                  read.call(this, text);
                  known.set(text, [this.r, this.g, this.b, this.alpha]);
                }
                [this.r, this.g, this.b, this.alpha] = known.get(text);
                return this;
              };
              // A finding has the impact of its rule, so these rules cannot find anything serious.
              const rules = axe._audit.rules.filter(rule => rule.impact === 'minor' || rule.impact === 'moderate')
                .map(rule => ({ id: rule.id, enabled: false }));
              axe.configure({ allowedOrigins: ['<unsafe_all_origins>'], rules });
              document.documentElement.knowsAxe = true;
            })()""";

    private static final String RUN = """
            which => axe.run(document, { resultTypes: ['violations'], ...which }).then(result => result.violations
                .filter(rule => rule.impact === 'serious' || rule.impact === 'critical')
                .map(rule => `${rule.id} at ${rule.nodes[0].target}, ${rule.nodes[0].failureSummary}`))""";

    /// What the light can change.
    private static final Map<String, List<String>> COLOURS =
            Map.of("runOnly", List.of("color-contrast", "link-in-text-block"));

    private static final Map<String, List<String>> FINDINGS_BY_SCREEN = new HashMap<>();

    private Axe() {}

    /// Checks all rules. A normal run uses one theme, which the name of the page selects; an exhaustive run uses both.
    /// A normal run scans a page or dialog of that name once, however often journeys pass it.
    static List<String> serious(Page page, String where) {
        if (Sweep.EXHAUSTIVE) {
            return seriousInBothThemes(page, where);
        }
        String route = page.url().replaceAll("\\d+", "");
        return FINDINGS_BY_SCREEN.computeIfAbsent(where + " " + route + " " + page.viewportSize().width, _ -> {
            page.frames().forEach(Axe::bring);
            return seriousIn(page, where.length() % 2 == 0 ? ColorScheme.LIGHT : ColorScheme.DARK, where, Map.of());
        });
    }

    static List<String> seriousInBothThemes(Page page, String where) {
        page.frames().forEach(Axe::bring);
        List<String> found = new ArrayList<>(seriousIn(page, ColorScheme.DARK, where, Map.of()));
        found.addAll(seriousIn(page, ColorScheme.LIGHT, where, COLOURS));
        return found;
    }

    private static void bring(Frame frame) {
        if (!(boolean) frame.evaluate("() => Boolean(document.documentElement.knowsAxe)")) {
            frame.evaluate(AxeBuilder.getAxeScript() + KNOWN_COLOURS);
        }
    }

    private static List<String> seriousIn(Page page, ColorScheme light, String where, Map<String, List<String>> which) {
        ResourceUsage.AXE_SCAN.count(where + " at " + page.url());
        page.emulateMedia(new Page.EmulateMediaOptions()
                .setColorScheme(light)
                .setReducedMotion(ReducedMotion.REDUCE)); // no colour is caught on its way to another
        return ((List<?>) page.evaluate(RUN, which))
                .stream().map(one -> where + ", " + light + ": " + one).toList();
    }
}
