package io.faultline.planning.workshop.link;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Option;
import io.faultline.advisor.Option.Fit;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import io.faultline.planning.report.text.AdviceText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// What a shared link remembers of its answer, so that it can say later what has changed: the revision of the rules,
/// the fit of each technology, and the rules that spoke. As text, before it is packed,
/// `783bbe645fb0.003255.FC-001~FC-010`: one digit a technology in the order of the founding table.
public record Seal(String revision, Map<Technology, Fit> fits, List<String> rules) {

    private static final Pattern FORM =
            Pattern.compile("([0-9a-f]{12})\\.([0-9]{1,100})\\.((?:[A-Z0-9]{2,3}-\\d{3}~?)*)");

    /// The order of the digits in released links. It must not follow the declaration order of the enums.
    private static final List<Technology> TECHNOLOGIES = List.of(
            Technology.LIVE_MIGRATION,
            Technology.FAILOVER_CLUSTERING,
            Technology.STORAGE_SPACES_DIRECT,
            Technology.HYPER_V_REPLICA,
            Technology.AZURE_SITE_RECOVERY,
            Technology.STORAGE_LIVE_MIGRATION);

    /// The meaning of each digit in released links. New fits are appended.
    private static final List<Fit> FITS =
            List.of(Fit.RECOMMENDED, Fit.LIKELY, Fit.LACKING, Fit.SUPPORTS, Fit.BLOCKED, Fit.NOT_ITS_JOB);

    public static Seal of(Advice advice) {
        Map<Technology, Fit> fits = new EnumMap<>(Technology.class);
        advice.options().forEach(option -> fits.put(option.technology(), option.fit()));
        var rules = new TreeSet<String>();
        advice.sentences().map(Sentence::rule).forEach(rules::add);
        return new Seal(advice.revision(), fits, List.copyOf(rules));
    }

    /// Nothing where it cannot be read: the scenario beside it can, and is judged as it is.
    static Optional<Seal> read(String text) {
        var form = FORM.matcher(unpacked(text));
        if (!form.matches()) {
            return Optional.empty();
        }
        Map<Technology, Fit> fits = new EnumMap<>(Technology.class);
        var told = form.group(2);
        for (var technology : TECHNOLOGIES) {
            if (TECHNOLOGIES.indexOf(technology) >= told.length()) {
                break; // the link is older than this technology
            }
            int fit = told.charAt(TECHNOLOGIES.indexOf(technology)) - '0';
            if (fit >= FITS.size()) {
                return Optional.empty();
            }
            fits.put(technology, FITS.get(fit));
        }
        var rules = form.group(3).isEmpty()
                ? List.<String>of()
                : List.of(form.group(3).split("~"));
        return Optional.of(new Seal(form.group(1), fits, rules));
    }

    private static String unpacked(String text) {
        try {
            return Packed.read(text);
        } catch (IllegalArgumentException damaged) {
            return "";
        }
    }

    String text() {
        var digits = new StringBuilder();
        for (var technology : TECHNOLOGIES) {
            digits.append(FITS.indexOf(fits.getOrDefault(technology, Fit.NOT_ITS_JOB)));
        }
        return Packed.of(revision + "." + digits + "." + String.join("~", rules));
    }

    /// What is another now, in words; nothing when the answer is the same.
    public List<String> changes(Seal now) {
        List<String> changes = new ArrayList<>();
        for (var technology : TECHNOLOGIES) {
            var before = fits.getOrDefault(technology, Fit.NOT_ITS_JOB);
            var after = now.fits.getOrDefault(technology, Fit.NOT_ITS_JOB);
            if (fits.containsKey(technology) && before != after) {
                changes.add("The rating of " + technology.displayName() + " changed from " + said(before) + " to "
                        + said(after) + ".");
            }
        }
        if (!changes.isEmpty()) {
            // Which rules report is no change by itself: rules are split, merged and reworded.
            listed(changes, "Rules that now apply: ", now.rules, rules);
            listed(changes, "Rules that no longer apply: ", rules, now.rules);
        }
        return changes;
    }

    private static void listed(List<String> changes, String words, List<String> in, List<String> notIn) {
        var rest = in.stream().filter(rule -> !notIn.contains(rule)).toList();
        if (!rest.isEmpty()) {
            changes.add(words + String.join(", ", rest) + ".");
        }
    }

    private static String said(Option.Fit fit) {
        return "“" + AdviceText.fit(fit) + "”";
    }
}
