package io.faultline.advisor.library;

import io.faultline.advisor.Advice;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.drools.RuleBase;
import io.faultline.advisor.history.RuleHistory;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rules with their cards and suites, as text. The shipped ones come from the class path by the list in
/// `rules/index.txt`, because a jar cannot be listed as a folder can.
public final class RuleLibrary {

    private static final String INDEX = "index.txt";

    private static @Nullable RuleLibrary shippedLibrary;

    private final Map<String, RuleFile> rules;
    private final ProductLimits limits;
    private final String revision;
    private final RuleOverrides overrides;

    private RuleLibrary(Map<String, RuleFile> rules, ProductLimits limits, RuleOverrides overrides) {
        this.limits = limits;
        this.overrides = overrides;
        this.rules = Collections.unmodifiableMap(rules);
        List<String> parts =
                new ArrayList<>(rules.values().stream().map(RuleFile::rule).toList());
        parts.add(limits.canonicalText());
        overrides.inherited().values().forEach(rule -> parts.add(rule.rule()));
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
        Map<String, RuleFile> rules =
                read(lines(resource(INDEX)), name -> RuleFile.read("rules", name, RuleLibrary::resource));
        return new RuleLibrary(rules, ProductLimits.shipped(), RuleOverrides.NONE);
    }

    /// A folder of rules. With an `index.txt` it is a whole library, and inherits only the shipped design rules
    /// that it does not list; without one its rules join those that come with the program. A rule that has the id
    /// of a shipped rule takes its place.
    ///
    /// @throws ProblemException if a card lacks a part, two rules have one id, or `library.yaml` is refused
    public static RuleLibrary in(Path folder) {
        return in(folder, false);
    }

    /// Reads a folder as [#in] does, or a single `.drl` file, and accepts rules that have neither a card nor a suite.
    public static RuleLibrary withUntested(Path source) {
        if (!Files.isRegularFile(source)) {
            return in(source, true);
        }
        String text = text(Path.of(""), source.toString());
        return withOwn(
                read(RuleFile.split(text), part -> RuleFile.untested(shown(source), text, part)),
                ProductLimits.shipped(),
                false);
    }

    private static RuleLibrary in(Path folder, boolean allowUntested) {
        Function<String, String> reader = name -> text(folder, name);
        ProductLimits limits = Files.isRegularFile(folder.resolve(ProductLimits.FILE))
                ? ProductLimits.shipped()
                        .overriddenBy(shown(folder.resolve(ProductLimits.FILE)), reader.apply(ProductLimits.FILE))
                : ProductLimits.shipped();
        boolean standsAlone = Files.isRegularFile(folder.resolve(INDEX));
        Predicate<String> untested = name -> allowUntested
                && Stream.of(".md", ".suite.yaml").allMatch(end -> Files.notExists(folder.resolve(name + end)));
        Map<String, RuleFile> own = read(
                standsAlone ? lines(reader.apply(INDEX)) : names(folder),
                name -> untested.test(name)
                        ? onlyRuleOf(shown(folder) + "/" + name + ".drl", reader.apply(name + ".drl"))
                        : RuleFile.read(shown(folder), name, reader));
        Map<String, RuleFile> shipped = shipped().rules;
        Path manifest = folder.resolve(RuleManifest.FILE);
        if (Files.isRegularFile(manifest)) {
            RuleManifest.validate(
                    shown(manifest),
                    reader.apply(RuleManifest.FILE),
                    standsAlone,
                    own.keySet().stream().filter(shipped::containsKey).findFirst());
        }
        return withOwn(own, limits, standsAlone);
    }

    private static RuleFile onlyRuleOf(String path, String text) {
        if (RuleFile.split(text).size() > 1) {
            throw ProblemException.of(Problem.at(path, 0, "", "A file in a rule folder can contain only one rule.")
                    .maybe("Give each rule its own file, or pass this file to --rules."));
        }
        return RuleFile.untested(path, text, text);
    }

    private static RuleLibrary withOwn(Map<String, RuleFile> own, ProductLimits limits, boolean standsAlone) {
        Map<String, RuleFile> shipped = shipped().rules;
        own.values().forEach(DesignRuleForm::validate);
        Map<String, RuleFile> all = new TreeMap<>(standsAlone ? Map.of() : shipped);
        all.putAll(own);
        return new RuleLibrary(all, limits, new RuleOverrides(shipped, own, standsAlone));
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

    /// Returns a rule of this library, or a shipped design rule that it inherits.
    public Optional<RuleFile> find(String id) {
        return Optional.ofNullable(rules.get(id))
                .or(() -> Optional.ofNullable(overrides.inherited().get(id)));
    }

    /// Returns every ID that an exception can name.
    public List<String> ids() {
        return Stream.of(rules.keySet().stream(), overrides.inherited().keySet().stream(), RuleHistory.deletedIds())
                .flatMap(ids -> ids)
                .distinct()
                .toList();
    }

    /// Returns the rules that the folder's author wrote or edited.
    public Map<String, RuleFile> customRules() {
        return overrides.custom();
    }

    /// Returns the shipped design rules that also run because a complete library does not list them.
    public Map<String, RuleFile> inheritedRules() {
        return overrides.inherited();
    }

    /// Returns the replaced design rules whose checks still need evidence.
    public Map<String, RuleFile> expectedRules() {
        return overrides.expected();
    }

    public List<Advice.Replacement> replacements() {
        return overrides.replacements();
    }

    /// Returns the rules that the exceptions disable, with their successors.
    public Set<String> disabled(List<String> off) {
        return overrides.disabled(off);
    }

    /// Changes when any rule or limit does: a short hash of them all.
    public String revision() {
        return revision;
    }

    /// Compiles the rules of this library, without those that it inherits.
    ///
    /// @throws ProblemException with file and line of each rule that does not compile
    public RuleBase compile() {
        return RuleBase.precompiled(revision, this::source)
                .orElseGet(() -> RuleBase.of(texts(), this::source))
                .withLimits(limits);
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
    private static Map<String, RuleFile> read(List<String> names, Function<String, RuleFile> reader) {
        Map<String, RuleFile> rules = new TreeMap<>();
        List<Problem> problems = new ArrayList<>();
        for (String name : names) {
            try {
                RuleFile file = reader.apply(name);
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
            return SavedText.read(file).text();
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

    /// Returns the names in the text of a rule.
    public Set<String> namesIn(String id) {
        return find(id).stream()
                .flatMap(file -> RuleText.names(file.rule()).stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
