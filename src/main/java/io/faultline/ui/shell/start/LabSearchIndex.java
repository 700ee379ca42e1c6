package io.faultline.ui.shell.start;

import io.faultline.lab.Lab;
import io.faultline.lab.TextBlock;
import io.faultline.workbench.library.LearningPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The words by which one lab is found. Case and hyphens are ignored, and a word may be incomplete.
final class LabSearchIndex {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+(?:[-+][\\p{L}\\p{N}]+)*");
    private static final Pattern WORD_PART = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final Pattern CMDLET = Pattern.compile("\\b[A-Z][a-z]+-[A-Z][A-Za-z0-9]+");
    private static final Pattern CODE = Pattern.compile("<code[^>]*>[^<]*");
    private static final Pattern TWO_SITES = Pattern.compile("\\bsites?\\b|hyper-v replica|stretch cluster");
    private static final Map<String, List<String>> ABBREVIATIONS = Map.ofEntries(
            Map.entry("asr", List.of("azure site recovery")),
            Map.entry("cau", List.of("cluster-aware updating")),
            Map.entry("cpu", List.of("processor")),
            Map.entry("csv", List.of("cluster shared volume")),
            Map.entry("dr", List.of("disaster recovery", "hyper-v replica")),
            Map.entry("fsw", List.of("file share witness")),
            Map.entry("ha", List.of("high availability", "highly available", "failover cluster")),
            Map.entry("hci", List.of("storage spaces direct")),
            Map.entry("hvr", List.of("hyper-v replica")),
            Map.entry("kcd", List.of("constrained delegation")),
            Map.entry("lm", List.of("live migration")),
            Map.entry("nic", List.of("network adapter")),
            Map.entry("s2d", List.of("storage spaces direct")),
            Map.entry("vhd", List.of("virtual hard disk")),
            Map.entry("vhdx", List.of("virtual hard disk")),
            Map.entry("wsfc", List.of("failover cluster")));
    private static final Set<String> STOP_WORDS = Set.of(
            "a", "an", "and", "can", "do", "does", "for", "how", "i", "in", "is", "my", "no", "not", "of", "on", "or",
            "the", "to", "what", "why", "with");

    private final Set<String> description;
    private final Map<String, Set<String>> tags = new LinkedHashMap<>();
    private final List<String> cmdlets;

    /// Indexes a lab.
    ///
    /// @param includeContent false to leave out its cmdlets and events, which would be hints in an exam
    LabSearchIndex(LearningPath.Item item, boolean includeContent) {
        var entry = item.entry();
        Lab lab = item.lab();
        List<String> texts =
                new ArrayList<>(List.of(item.title(), lab.about(), entry.id(), entry.section(), entry.feature()));
        texts.addAll(entry.objectives());
        lab.concepts().forEach(concept -> texts.add(Concepts.words(concept)));
        texts.add(lab.level() == 1 ? "beginner" : lab.level() <= 3 ? "intermediate" : "advanced");
        description = index(String.join(". ", texts));
        entry.tags().keywords().forEach(keyword -> tags.put(keyword, index(keyword)));
        entry.tags().exams().forEach(objective -> tags.put(objective, index("exam " + objective)));
        if (includeContent) {
            entry.tags().events().forEach(id -> tags.put("Event " + id, index("event ID " + id)));
        }
        cmdlets = includeContent ? findCmdlets(lab) : List.of();
    }

    /// Matches the lab against every word of a query.
    ///
    /// @return the matching cmdlets and tags that its card does not show; empty if the lab does not match
    Optional<List<String>> match(String query) {
        List<String> words = find(WORD, query.toLowerCase(Locale.ROOT)).toList();
        if (words.isEmpty()) {
            return Optional.empty();
        }
        Set<String> reasons = new LinkedHashSet<>();
        for (String word : words) {
            if (!contains(description, word)) {
                Optional<String> reason = findTag(word, words).or(() -> findCmdlet(word));
                if (reason.isEmpty()) {
                    return Optional.empty();
                }
                reasons.add(reason.get());
            }
        }
        return Optional.of(List.copyOf(reasons));
    }

    /// Matches the lab against at least `required` words of a query, or against every word if that is 0.
    Optional<List<String>> match(String query, int required) {
        if (required == 0) {
            return match(query);
        }
        List<String> words = findMatchingWords(query);
        return words.size() < required ? Optional.empty() : match(String.join(" ", words));
    }

    /// Returns the most words of a query that one lab matches, or 0 if a lab matches the whole query.
    static int countPartialMatch(List<LabSearchIndex> labs, String query) {
        return labs.stream().anyMatch(lab -> lab.match(query).isPresent())
                ? 0
                : labs.stream()
                        .mapToInt(lab -> lab.findMatchingWords(query).size())
                        .max()
                        .orElse(0);
    }

    /// Returns the words of a query that this lab matches, without words such as "the" that name no subject.
    private List<String> findMatchingWords(String query) {
        return find(WORD, query.toLowerCase(Locale.ROOT))
                .distinct()
                .filter(word -> !STOP_WORDS.contains(word) && match(word).isPresent())
                .toList();
    }

    /// Of the tags with this word, returns the one that has the most words of the query.
    private Optional<String> findTag(String word, List<String> query) {
        return tags.entrySet().stream()
                .filter(tag -> contains(tag.getValue(), word))
                .max(Comparator.comparingLong(tag -> query.stream()
                        .filter(other -> contains(tag.getValue(), other))
                        .count()))
                .map(Map.Entry::getKey);
    }

    /// A cmdlet needs its verb and hyphen, or its whole noun. Otherwise "set" would find nearly every lab.
    private Optional<String> findCmdlet(String word) {
        return cmdlets.stream()
                .filter(cmdlet -> {
                    String name = cmdlet.toLowerCase(Locale.ROOT);
                    return word.contains("-") ? name.startsWith(word) : name.endsWith("-" + word);
                })
                .findFirst();
    }

    /// Numbers and abbreviations must be complete: "DR" does not mean "drain".
    private static boolean contains(Set<String> indexed, String word) {
        String joined = word.replace("-", "");
        if (ABBREVIATIONS.containsKey(joined) || joined.chars().allMatch(Character::isDigit)) {
            return indexed.contains(joined);
        }
        return indexed.stream().anyMatch(known -> known.startsWith(joined) || joined.equals(known + "s"));
    }

    private static Set<String> index(String text) {
        String lowercase = text.toLowerCase(Locale.ROOT);
        Set<String> words = new HashSet<>();
        find(WORD, lowercase).forEach(word -> words.add(word.replace("-", "")));
        find(WORD_PART, lowercase.replace("0x", "")).forEach(words::add);
        ABBREVIATIONS.forEach((abbreviation, meanings) -> {
            if (meanings.stream().anyMatch(lowercase::contains)) {
                words.add(abbreviation);
            }
        });
        if (TWO_SITES.matcher(lowercase).find()) {
            words.addAll(List.of("secondary", "remote", "offsite", "multisite", "site", "datacenter"));
        }
        return words;
    }

    private static List<String> findCmdlets(Lab lab) {
        return lab.steps().stream()
                .flatMap(step -> step.text().stream())
                .flatMap(block -> switch (block) {
                    case TextBlock.Run run -> Stream.of(run.line());
                    case TextBlock.Html html -> find(CODE, html.html());
                    case TextBlock.Task task -> find(CODE, task.html());
                    case TextBlock.Note note -> find(CODE, note.html());
                    case TextBlock.Panel _, TextBlock.Outcome _, TextBlock.Wait _ -> Stream.empty();
                })
                .flatMap(code -> find(CMDLET, code))
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }
}
