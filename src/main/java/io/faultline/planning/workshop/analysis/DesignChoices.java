package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.format.AdviceJson;
import io.faultline.planning.assessment.check.HostSizes;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.workshop.Workshop;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Names the designs of an assessment, and finds the one that a position, a decision or a link chose. A choice that
/// fits no design, or several equally well, is not found: it is never given to another design.
///
/// All indexes are into [Assessment#allDesigns()].
public final class DesignChoices {

    /// The position of a participant who supports no design.
    public static final String NONE_OF_THESE = "None of these";

    /// Follows the name of a chosen design that is no longer proposed.
    public static final String EARLIER = " (earlier design)";

    public static final DesignChoices NONE = new DesignChoices(List.of(), 0, _ -> false);

    /// The aim by which a link names the design without purchases.
    public static final String NO_PURCHASES = "no-purchases";

    /// The end of a title that gives the hosts, such as `(4 hosts of 768 GB)`.
    private static final Pattern HARDWARE = Pattern.compile(" \\(\\d[^()]*\\)$");

    private final List<DesignResult> designs;
    private final int proposals;
    private final Predicate<DesignResult> withoutPurchases;
    private final List<String> labels = new ArrayList<>();

    /// @param proposals how many of the first designs are [Assessment#designs()]
    DesignChoices(List<DesignResult> designs, int proposals, Predicate<DesignResult> withoutPurchases) {
        this.designs = designs;
        this.proposals = proposals;
        this.withoutPurchases = withoutPurchases;
        List<String> plain = designs.stream()
                .map(design -> design.label() + ": " + design.title())
                .toList();
        for (int index = 0; index < designs.size(); index++) {
            String label = plain.get(index);
            if (Collections.frequency(plain, label) > 1) {
                label += " · " + hardware(designs.get(index).design());
            }
            labels.add(labels.contains(label) ? label + " · design " + (index + 1) : label);
        }
    }

    public static DesignChoices of(Assessment assessment) {
        return new DesignChoices(
                assessment.allDesigns(), assessment.designs().size(), assessment::standsForNoPurchases);
    }

    private static String hardware(InfrastructureDesign design) {
        return (design.values().isStated(ScenarioField.HOST_MEMORY)
                        ? new HostSizes(design, true).describe()
                        : Plural.of(design.topology().primaryHosts(), "host"))
                + ", " + design.topology().storage().title()
                + design.values()
                        .stated()
                        .get(ScenarioField.DATACENTER_EDITION)
                        .map(datacenter -> datacenter ? ", Datacenter" : ", Standard")
                        .orElse("");
    }

    /// Returns a different name for each design.
    public List<String> labels() {
        return List.copyOf(labels);
    }

    /// Returns the text of the key to store with a label; empty for [#NONE_OF_THESE].
    public String keyOf(String label) {
        int index = labels.indexOf(label);
        return index < 0 ? "" : DesignKey.of(designs.get(index)).text();
    }

    /// Returns the aims by which a link can name a design; there may be none.
    public List<String> aims(int index) {
        DesignResult design = designs.get(index);
        List<String> words = new ArrayList<>();
        design.aims().forEach(aim -> words.add(AdviceJson.word(aim)));
        if (withoutPurchases.test(design)) {
            words.add(NO_PURCHASES);
        }
        return words;
    }

    public Optional<Integer> findByAim(String aim) {
        return indexes().filter(index -> aims(index).contains(aim)).findFirst();
    }

    public Optional<Integer> findByKey(DesignKey key) {
        return single(index -> key.matches(designs.get(index)), index -> key.equals(DesignKey.of(designs.get(index))));
    }

    /// Finds a selected design after an edit, which may have changed its hosts but not its technologies or storage.
    public Optional<Integer> findResized(DesignKey key) {
        return findResized(key, _ -> true);
    }

    private Optional<Integer> findResized(DesignKey key, Predicate<DesignResult> sameOption) {
        return findByKey(key)
                .or(() -> single(
                        index -> index < proposals
                                && key.matchesAtAnySize(designs.get(index))
                                && sameOption.test(designs.get(index)),
                        _ -> false));
    }

    /// Finds the design of a record link. Earlier keys have only technologies, so the title gives storage and hosts.
    ///
    /// @param aim from the link; empty in the oldest links, which show the design without purchases
    public Optional<Integer> findRecorded(DesignKey key, String title, Optional<String> aim) {
        if (!key.configuration().isEmpty()) {
            return findByKey(key);
        }
        String hosts = title.substring(withoutHardware(title).length());
        boolean pooled = title.contains("Storage Spaces Direct");
        return findEarlier(
                design -> key.matches(design)
                        && design.title().endsWith(hosts)
                        && pooled == (design.design().topology().storage() == StorageLayout.Kind.POOL),
                aim);
    }

    /// Finds a design by a label that was stored without a key, such as `Least cost: Failover Clustering`.
    public Optional<Integer> findByLabel(String label) {
        if (labels.contains(label) && !label.startsWith("No purchases: ")) {
            return Optional.of(labels.indexOf(label));
        }
        String[] parts = label.split(": ", 2);
        if (parts.length < 2) {
            return Optional.empty();
        }
        return findEarlier(
                design -> design.title().equals(parts[1])
                        || withoutHardware(design.title()).equals(parts[1]),
                Optional.of(parts[0].split(",", 2)[0].toLowerCase(Locale.ROOT).replace(' ', '-')));
    }

    /// Returns today's label of a stored choice; empty if it is an earlier design. A choice follows its design to
    /// another size, but not to another option of the same architecture, such as the one with smaller hosts.
    ///
    /// @param key empty if none was stored
    public Optional<String> currentLabel(String label, String key) {
        if (label.equals(NONE_OF_THESE)) {
            return Optional.of(label);
        }
        return (key.isEmpty()
                        ? findByLabel(label)
                        : findResized(DesignKey.parse(key), design -> isLabelOf(label, design)))
                .map(labels::get);
    }

    /// Returns whether a stored label names a design at any size.
    public static boolean isLabelOf(String label, DesignResult design) {
        return label.startsWith(design.label() + ": ");
    }

    /// Returns how pages and records name a position. It is not marked while there are no designs to compare with.
    public String describe(Workshop.Position position) {
        return currentLabel(position.design(), position.designKey())
                .orElse(position.design() + (designs.isEmpty() ? "" : EARLIER));
    }

    /// A proposal often has the same title as the design without purchases, so neither stands in for the other.
    private Optional<Integer> findEarlier(Predicate<DesignResult> fits, Optional<String> aim) {
        Predicate<Integer> hasAim = index -> aims(index).contains(aim.orElse(NO_PURCHASES));
        Predicate<Integer> sameKind = aim.equals(Optional.of(NO_PURCHASES))
                ? hasAim
                : index -> aim.isEmpty() || index < proposals || !withoutPurchases.test(designs.get(index));
        return single(sameKind.and(index -> fits.test(designs.get(index))), hasAim);
    }

    private Optional<Integer> single(Predicate<Integer> fits, Predicate<Integer> tieBreak) {
        List<Integer> found = indexes().filter(fits).toList();
        return found.stream()
                .filter(index -> found.size() == 1 || tieBreak.test(index))
                .findFirst();
    }

    private Stream<Integer> indexes() {
        return IntStream.range(0, designs.size()).boxed();
    }

    private static String withoutHardware(String title) {
        return HARDWARE.matcher(title).replaceFirst("");
    }
}
