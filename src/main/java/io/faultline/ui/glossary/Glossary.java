package io.faultline.ui.glossary;

import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The terms of `glossary.yaml`, and a search for them in text.
public final class Glossary {
    public record Term(String name, String definition) {}

    /// An occurrence of a term, from `start` to before `end`.
    record Occurrence(Term term, int start, int end) {}

    private static final String FILE = "glossary.yaml";

    public static final Glossary SHIPPED = Yaml.read(FILE, readFile(), Glossary::new);

    private final List<Term> terms = new ArrayList<>();
    private final Map<String, Term> byForm = new HashMap<>();
    private final Set<String> exactNames = new HashSet<>();
    private final Pattern anyForm;

    private Glossary(YamlNode root) {
        for (YamlNode entry : root.list()) {
            entry.onlyKeys("term", "also", "exact", "definition");
            var term = new Term(
                    entry.required("term").text(), entry.required("definition").text());
            terms.add(term);
            if (entry.optional("exact").map(YamlNode::bool).orElse(false)) {
                exactNames.add(term.name());
            }
            byForm.put(key(term.name()), term);
            entry.optional("also").ifPresent(forms -> forms.list().forEach(form -> byForm.put(key(form.text()), term)));
        }
        // The longest form wins. A hyphen or dot beside it means a cmdlet or a file name, such as Export-Csv.
        String forms = byForm.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(form -> Pattern.quote(form).replace(" ", "\\E[\\s\\u00a0]+\\Q"))
                .collect(Collectors.joining("|"));
        anyForm = Pattern.compile("(?<![\\w.-])(" + forms + ")s?(?![\\w-])", Pattern.CASE_INSENSITIVE);
    }

    public List<Term> terms() {
        return List.copyOf(terms);
    }

    /// Returns the name of a term, followed by its other forms in lowercase.
    public List<String> namesOf(Term term) {
        Stream<String> others = byForm.keySet().stream()
                .filter(form -> term.equals(byForm.get(form)) && !form.equals(key(term.name())))
                .sorted();
        return Stream.concat(Stream.of(term.name()), others).toList();
    }

    List<Occurrence> find(String text) {
        return anyForm.matcher(text)
                .results()
                .filter(match -> exactNames.stream()
                        .noneMatch(name -> name.equalsIgnoreCase(match.group(1)) && !name.equals(match.group(1))))
                .map(match -> new Occurrence(
                        Objects.requireNonNull(byForm.get(key(match.group(1)))), match.start(), match.end()))
                .toList();
    }

    private static String key(String form) {
        return form.toLowerCase(Locale.ROOT).replaceAll("[\\s\\u00a0]+", " ");
    }

    private static String readFile() {
        try (InputStream in = Objects.requireNonNull(Glossary.class.getResourceAsStream("/" + FILE))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
