package io.faultline.advisor.library;

import io.faultline.advisor.RuleCard;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.DesignTopic;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rules of a library by ID, each with its topic and technologies. A search reads cards, and the Drools
/// source of shipped rules only, because that of a custom rule may be confidential.
public final class RuleCatalog {
    private static final Pattern DESIGN_TOPIC = Pattern.compile("DesignTopic\\.(\\w+)");
    private static final Map<String, String> FOLDER_TOPICS = Map.of(
            "authentication", DesignTopic.LIVE_MIGRATION.title(),
            "cloud", DesignTopic.REPLICATION.title(),
            "csv", DesignTopic.STORAGE.title(),
            "fabric", "Operations",
            "migration", DesignTopic.LIVE_MIGRATION.title(),
            "others", DesignTopic.OTHER.title(),
            "pool", DesignTopic.STORAGE.title(),
            "processors", DesignTopic.CPU_COMPATIBILITY.title(),
            "replica", DesignTopic.REPLICATION.title(),
            "s2d", DesignTopic.STORAGE.title());

    /// The chapters of `facts.csv` that are about one technology. Design rules name none in their source.
    private static final Map<String, Technology> CHAPTERS = Map.of(
            "01_quorum", Technology.FAILOVER_CLUSTERING,
            "02_heartbeat_failover", Technology.FAILOVER_CLUSTERING,
            "03_csv", Technology.FAILOVER_CLUSTERING,
            "04_s2d", Technology.STORAGE_SPACES_DIRECT,
            "05_replica", Technology.HYPER_V_REPLICA,
            "06_live_migration", Technology.LIVE_MIGRATION,
            "07_cpu_compat", Technology.LIVE_MIGRATION,
            "12_s2d_depth", Technology.STORAGE_SPACES_DIRECT,
            "13_replica_depth", Technology.HYPER_V_REPLICA,
            "14_site_recovery", Technology.AZURE_SITE_RECOVERY);

    /// A rule with what it is found by.
    public record Entry(RuleFile rule, boolean custom, String topic, List<Technology> technologies) {

        private boolean hasTopic(String name) {
            return topic.equals(name) || (name.equals(DesignTopic.POLICY.title()) && rule.enforcesPolicy());
        }

        /// Returns the ID, the title, the topic and the technologies, in lower case.
        private String heading() {
            return Stream.concat(
                            Stream.of(
                                    rule.id(),
                                    rule.id().replace("-", ""),
                                    rule.card().title(),
                                    topic),
                            technologies.stream().map(Technology::displayName))
                    .collect(Collectors.joining(" "))
                    .toLowerCase(Locale.ROOT);
        }

        private String text() {
            RuleCard card = rule.card();
            return String.join(
                            " ",
                            heading(),
                            card.synopsis(),
                            card.why(),
                            card.recommendation(),
                            card.example(),
                            custom ? "" : rule.rule().substring(rule.rule().indexOf("\nrule ") + 1))
                    .toLowerCase(Locale.ROOT);
        }
    }

    private final List<Entry> entries;

    public RuleCatalog(RuleLibrary library) {
        entries = library.ids().stream()
                .sorted()
                .flatMap(id -> library.find(id).stream())
                .map(rule -> new Entry(
                        rule, library.customRules().containsKey(rule.id()), topicOf(rule), technologiesOf(rule)))
                .toList();
    }

    private static String topicOf(RuleFile rule) {
        Set<String> named = DESIGN_TOPIC
                .matcher(rule.rule())
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
        String folder = rule.card().topic();
        return Stream.of(DesignTopic.values())
                .filter(topic -> named.contains(topic.name()))
                .map(DesignTopic::title)
                .findFirst()
                .orElseGet(() -> FOLDER_TOPICS.getOrDefault(
                        folder, folder.substring(0, 1).toUpperCase(Locale.ROOT) + folder.substring(1)));
    }

    private static List<Technology> technologiesOf(RuleFile rule) {
        List<Technology> named = Stream.of(Technology.values())
                .filter(technology -> rule.rule().contains("Technology." + technology.name()))
                .toList();
        String chapter = rule.card().fact().replaceFirst("/.*", "");
        return named.isEmpty() ? Stream.ofNullable(CHAPTERS.get(chapter)).toList() : named;
    }

    public List<Entry> entries() {
        return entries;
    }

    public List<String> topics() {
        return entries.stream().map(Entry::topic).distinct().sorted().toList();
    }

    /// Finds a rule by its ID, in any case.
    public Optional<Entry> find(String id) {
        return entries.stream()
                .filter(entry -> entry.rule().id().equalsIgnoreCase(id))
                .findFirst();
    }

    /// Returns the rules that have all the words, first those that have them in their heading.
    public List<Entry> search(String query, Optional<Technology> technology, Optional<String> topic) {
        List<String> words = List.of(query.strip().toLowerCase(Locale.ROOT).split("\\s+", -1));
        return entries.stream()
                .filter(entry -> technology.map(entry.technologies()::contains).orElse(true))
                .filter(entry -> topic.map(entry::hasTopic).orElse(true))
                .filter(entry -> words.stream().allMatch(entry.text()::contains))
                .sorted(Comparator.comparing(entry -> !words.stream().allMatch(entry.heading()::contains)))
                .toList();
    }
}
