package io.faultline.planning.whatif;

import io.faultline.advisor.QuantityParser;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.Quantity;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The values of a question as they were entered, by option name. A link, the command line and a workshop use the
/// same names. Blank values are dropped.
public record WhatIfValues(Map<String, List<String>> byName) {

    public static final WhatIfValues NONE = new WhatIfValues(Map.of());

    /// More than the parts of the largest cluster.
    private static final int MOST_VALUES = 100;

    public WhatIfValues {
        Map<String, List<String>> entered = new TreeMap<>();
        byName.forEach((name, values) -> {
            List<String> kept = values.stream()
                    .map(String::strip)
                    .filter(value -> !value.isEmpty())
                    .toList();
            if (!kept.isEmpty()) {
                entered.put(name, kept);
            }
        });
        byName = Collections.unmodifiableMap(entered);
    }

    /// Reads what [#query()] wrote.
    public static WhatIfValues parse(String query) {
        Map<String, List<String>> values = new TreeMap<>();
        for (String parameter : query.split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            if (parts.length == 2) {
                values.computeIfAbsent(parts[0], _ -> new ArrayList<>())
                        .add(URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        return new WhatIfValues(values);
    }

    /// Throws a [ProblemException] for an oversized value or list. A question calls this before it parses anything.
    public void validateSize() {
        byName.forEach((name, values) -> {
            if (values.size() > MOST_VALUES) {
                throw ProblemException.of(Problem.at(name, 0, "", "There are more than " + MOST_VALUES + " values.")
                        .maybe("Remove the repeated ones."));
            }
            for (String value : values) {
                if (value.length() > Quantity.LONGEST_TEXT) {
                    throw ProblemException.of(Problem.at(name, 0, "", QuantityParser.quote(value) + " is too long.")
                            .maybe("Enter at most " + Quantity.LONGEST_TEXT + " characters."));
                }
            }
        });
    }

    /// Returns the last value of an option.
    public Optional<String> get(WhatIfOption option) {
        return all(option).stream().reduce((_, last) -> last);
    }

    /// Returns the values of an option. Of an oversized value or list, it returns only enough to exceed the limit.
    public List<String> all(WhatIfOption option) {
        return byName.getOrDefault(option.name(), List.of()).stream()
                .limit(MOST_VALUES + 1)
                .map(value -> value.length() > Quantity.LONGEST_TEXT
                        ? value.substring(0, Quantity.LONGEST_TEXT) + "…"
                        : value)
                .toList();
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /// Replaces the value of an option; a blank value removes it.
    public WhatIfValues with(WhatIfOption option, String value) {
        return with(option, List.of(value));
    }

    public WhatIfValues with(WhatIfOption option, List<String> values) {
        return with(new WhatIfValues(Map.of(option.name(), values)), option.name());
    }

    /// Returns these values, with those of `other` for each option that it has.
    public WhatIfValues overriddenBy(WhatIfValues other) {
        return with(other, "");
    }

    public WhatIfValues without(WhatIfOption option) {
        return with(option, List.of());
    }

    /// Drops the values that belong to none of the options.
    public WhatIfValues only(List<WhatIfOption> options) {
        return new WhatIfValues(options.stream().collect(Collectors.toMap(WhatIfOption::name, this::all)));
    }

    /// Returns a sentence, with a leading space, that names those of some options that have a value; empty if none has.
    public String describeUnused(List<WhatIfOption> inapplicable) {
        String labels = inapplicable.stream()
                .filter(option -> get(option).isPresent())
                .map(WhatIfOption::label)
                .collect(Collectors.joining(", "));
        return labels.isEmpty() ? "" : " Does not apply here: " + labels + ".";
    }

    /// Returns the values as the query of a link, without the question mark.
    public String query() {
        return byName.entrySet().stream()
                .flatMap(entry -> entry.getValue().stream()
                        .map(value -> entry.getKey() + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)))
                .collect(Collectors.joining("&"));
    }

    private WhatIfValues with(WhatIfValues other, String removed) {
        Map<String, List<String>> merged = new TreeMap<>(byName);
        merged.remove(removed);
        merged.putAll(other.byName);
        return new WhatIfValues(merged);
    }
}
