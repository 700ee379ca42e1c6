package io.faultline.advisor.library;

import io.faultline.advisor.Advice;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.drools.FactModel;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rules with their cards and suites, as text. The shipped ones come from the class path by the list in
/// `rules/index.txt`, because a jar cannot be listed as a folder can.
public final class RuleLibrary {

    private static final String INDEX = "index.txt";

    private static @Nullable RuleLibrary shippedLibrary;

    private final Map<String, RuleFile> rules;
    private final Map<String, FactModel> declaredModels;
    private final ProductLimits limits;
    private final String revision;
    private final RuleOverrides overrides;
    private final boolean inheritsDesignRules;

    private RuleLibrary(
            Map<String, RuleFile> rules,
            Map<String, FactModel> declaredModels,
            ProductLimits limits,
            RuleOverrides overrides,
            boolean inheritsDesignRules) {
        this.limits = limits;
        this.overrides = overrides;
        this.inheritsDesignRules = inheritsDesignRules;
        this.rules = Collections.unmodifiableMap(rules);
        this.declaredModels = Collections.unmodifiableMap(new TreeMap<>(declaredModels));
        List<String> parts =
                new ArrayList<>(rules.values().stream().map(RuleFile::rule).toList());
        // A folder of an earlier release has neither, and keeps the revision that stored advice and links name.
        if (!declaredModels.isEmpty() || !limits.hasShippedValues()) {
            parts.add(limits.canonicalText());
            parts.add(this.declaredModels.toString());
        }
        revision = Fingerprint.of(parts);
    }

    /// Returns the rules that come with the program. Their files are read once.
    public static synchronized RuleLibrary shipped() {
        if (shippedLibrary == null) {
            shippedLibrary = readShipped();
        }
        return shippedLibrary;
    }

    private static RuleLibrary readShipped() {
        Map<String, RuleFile> rules = read("rules", lines(resource(INDEX)), RuleLibrary::resource);
        FactModel model = RuleManifest.readFactModel("rules/" + RuleManifest.FILE, resource(RuleManifest.FILE));
        Map<String, FactModel> models = new TreeMap<>();
        rules.keySet().forEach(id -> models.put(id, model));
        return new RuleLibrary(rules, models, ProductLimits.shipped(), RuleOverrides.NONE, false);
    }

    /// A folder of rules. With an `index.txt` it is a whole library and stands alone; without one its rules join those
    /// that come with the program, and one that has the id of a shipped rule takes its place, unless the shipped
    /// rule is newer than the folder.
    ///
    /// @throws ProblemException if a card lacks a part, or two rules have one id
    public static RuleLibrary in(Path folder) {
        Function<String, String> reader = name -> text(folder, name);
        ProductLimits limits = Files.isRegularFile(folder.resolve(ProductLimits.FILE))
                ? ProductLimits.shipped()
                        .overriddenBy(shown(folder.resolve(ProductLimits.FILE)), reader.apply(ProductLimits.FILE))
                : ProductLimits.shipped();
        boolean standsAlone = Files.isRegularFile(folder.resolve(INDEX));
        Map<String, RuleFile> own =
                read(shown(folder), standsAlone ? lines(reader.apply(INDEX)) : names(folder), reader);
        Map<String, RuleFile> all = new TreeMap<>();
        Map<String, FactModel> models = new TreeMap<>();
        RuleLibrary shipped = shipped();
        if (!standsAlone) {
            all.putAll(shipped.rules);
            models.putAll(shipped.declaredModels);
            models.keySet().removeAll(own.keySet());
        }
        all.putAll(own);
        Path manifest = folder.resolve(RuleManifest.FILE);
        Optional<FactModel> declared = Files.isRegularFile(manifest)
                ? Optional.of(RuleManifest.readFactModel(shown(manifest), reader.apply(RuleManifest.FILE)))
                : Optional.empty();
        declared.ifPresent(model -> own.keySet().forEach(id -> models.put(id, model)));
        boolean hasDesignRules = !standsAlone || declared.orElse(FactModel.V2).compareTo(FactModel.V4) >= 0;
        own.values().forEach(rule -> DesignRuleForm.validate(rule, hasDesignRules));
        return new RuleLibrary(
                all, models, limits, new RuleOverrides(shipped.rules, own, declared, standsAlone), !hasDesignRules);
    }

    /// `topic/name` of every rule that lies in a folder, sorted.
    public static List<String> names(Path folder) {
        try (Stream<Path> files = Files.walk(folder, 2)) {
            return files.map(path -> folder.relativize(path).toString().replace('\\', '/'))
                    .filter(path -> path.endsWith(".drl"))
                    .map(path -> path.substring(0, path.length() - ".drl".length()))
                    .sorted()
                    .toList();
        } catch (IOException failure) {
            throw ProblemException.of(Problem.at(shown(folder), 0, "", "The folder cannot be read.")
                    .maybe("Check the path. A relative path starts at the current directory."));
        }
    }

    public Collection<RuleFile> rules() {
        return rules.values();
    }

    /// Returns the folder's own limits, and the shipped ones for every entry that it leaves out.
    public ProductLimits limits() {
        return limits;
    }

    public List<RuleCard> cards() {
        return rules.values().stream().map(RuleFile::card).toList();
    }

    public Optional<RuleCard> card(String id) {
        return find(id).map(RuleFile::card);
    }

    /// Returns a rule of this library, or a shipped design rule that it inherits or leaves out.
    public Optional<RuleFile> find(String id) {
        return Optional.ofNullable(rules.get(id))
                .or(() -> Optional.ofNullable(overrides.inherited().get(id)))
                .or(() -> Optional.ofNullable(overrides.expected().get(id)));
    }

    /// Returns every ID that an exception can name.
    public List<String> ids() {
        return Stream.of(rules, overrides.inherited(), overrides.expected())
                .flatMap(byId -> byId.keySet().stream())
                .distinct()
                .toList();
    }

    /// Returns the rules that the folder's author wrote or edited.
    public Map<String, RuleFile> customRules() {
        return overrides.custom();
    }

    /// Returns a warning if the folder has unchanged copies of released rules that have been updated since.
    public Optional<Problem> outdatedCopies() {
        return overrides.outdatedCopies();
    }

    /// Returns the shipped rules that also run because they are newer than the folder.
    public Map<String, RuleFile> inheritedRules() {
        return overrides.inherited();
    }

    /// Returns the removed or replaced design rules whose checks still need evidence.
    public Map<String, RuleFile> expectedRules() {
        return overrides.expected();
    }

    public List<Advice.Replacement> replacements() {
        return overrides.replacements();
    }

    /// Returns whether a custom rule and a newer shipped rule both have this ID.
    public boolean isShared(String id) {
        return overrides.isShared(id);
    }

    /// Returns the rules of this library that the exceptions disable, with their successors.
    public Set<String> disabled(List<String> off) {
        return overrides.disabled(off);
    }

    /// Returns the same for the inherited and expected rules.
    public Set<String> disabledShipped(List<String> off) {
        return overrides.disabledShipped(off);
    }

    /// Returns whether this is a complete library from before design rules, so that it inherits all of them.
    public boolean inheritsDesignRules() {
        return inheritsDesignRules;
    }

    /// Changes when any rule, limit or declared fact model does: a short hash of them all.
    public String revision() {
        return revision;
    }

    /// Returns the fact model by rule id, without the rules of a folder that has no `library.yaml`.
    public Map<String, FactModel> declaredModels() {
        return declaredModels;
    }

    /// The rule files, text by path.
    Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        rules.values().forEach(one -> texts.put(one.path(), one.rule()));
        return texts;
    }

    /// The page that the card of a rule names.
    public String source(String id) {
        RuleFile file = rules.get(id);
        if (file == null) {
            throw new IllegalStateException("A rule without a card fired: " + id);
        }
        return file.card().source();
    }

    /// All that is wrong with any of them is told at once.
    private static Map<String, RuleFile> read(String root, List<String> names, Function<String, String> reader) {
        Map<String, RuleFile> rules = new TreeMap<>();
        List<Problem> problems = new ArrayList<>();
        for (String name : names) {
            try {
                RuleFile file = RuleFile.read(root, name, reader);
                RuleFile other = rules.putIfAbsent(file.id(), file);
                if (other != null) {
                    problems.add(Problem.at(
                                    file.path(),
                                    0,
                                    file.id(),
                                    "The rule ID '" + file.id() + "' is already used by " + other.path() + ".")
                            .maybe("Use the next free number for this topic."));
                }
            } catch (ProblemException wrong) {
                problems.addAll(wrong.problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new ProblemException(problems);
        }
        return rules;
    }

    private static List<String> lines(String index) {
        return index.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    private static String shown(Path folder) {
        return folder.toString().replace('\\', '/');
    }

    private static String text(Path folder, String name) {
        Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)) {
            throw missing(shown(file));
        }
        try {
            return SavedText.read(file);
        } catch (IOException failure) {
            throw ProblemException.of(Problem.at(shown(file), 0, "", "The file cannot be read.")
                    .maybe("Check that it is a UTF-8 text file."));
        }
    }

    public static String resource(String path) {
        try (InputStream stream = RuleLibrary.class.getResourceAsStream("/rules/" + path)) {
            if (stream == null) {
                throw missing("rules/" + path);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static ProblemException missing(String path) {
        return ProblemException.of(
                Problem.at(path, 0, "", "The file does not exist.")
                        .maybe(
                                "Keep a rule's .drl, .md and .suite.yaml files in the same folder, and check the name in index.txt."));
    }

    /// Returns the names in the text of a rule, and in that of the shipped rule that it inherits.
    public Set<String> namesIn(String id) {
        return Stream.concat(
                        find(id).stream(), Stream.ofNullable(inheritedRules().get(id)))
                .flatMap(file -> RuleText.names(file.rule()).stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
