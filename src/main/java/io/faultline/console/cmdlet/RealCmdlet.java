package io.faultline.console.cmdlet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A public cmdlet of the real product, modelled or not: "not modelled here" is true, "invalid" would not be.
///
/// @param ledger     id of the entry that says so, or `NotModelled`
/// @param parameters all but the common ones
public record RealCmdlet(String name, String module, String ledger, List<RealParameter> parameters) {
    private static final Map<String, RealCmdlet> ALL = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private static final Map<String, List<String>> PROPERTIES = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private static final Map<String, Boolean> TAKES_LIST = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /// The modules that are too large to list, by how their nouns begin. An empty name marks a listed part of one.
    private static final Map<String, String> NOUN_PREFIXES = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    static {
        read();
    }

    public RealCmdlet {
        parameters = List.copyOf(parameters);
    }

    public static Optional<RealCmdlet> find(String name) {
        return Optional.ofNullable(ALL.get(name));
    }

    /// Returns a cmdlet of a module that is known only by its nouns, such as `Get-AzVM`. The longest prefix decides.
    public static Optional<RealCmdlet> findByNoun(String name) {
        String verb = verb(name);
        return NOUN_PREFIXES.keySet().stream()
                .filter(prefix -> name.regionMatches(true, verb.length() + 1, prefix, 0, prefix.length()))
                .max(Comparator.comparingInt(String::length))
                .map(NOUN_PREFIXES::get)
                .filter(module -> !module.isEmpty() && !verb.isEmpty())
                .filter(_ -> ALL.keySet().stream().anyMatch(real -> verb(real).equals(verb)))
                .map(module -> new RealCmdlet(name, module, "NotModelled", List.of()));
    }

    public static Collection<String> names() {
        return ALL.values().stream().map(RealCmdlet::name).toList();
    }

    public static List<String> modules() {
        return Stream.concat(ALL.values().stream().map(RealCmdlet::module), NOUN_PREFIXES.values().stream())
                .filter(module -> !module.isEmpty())
                .distinct()
                .toList();
    }

    /// Those that a word may mean: by name or another name of it, else by its beginning.
    public static List<RealParameter> parameters(String cmdlet, String word) {
        List<RealParameter> all = find(cmdlet).map(RealCmdlet::parameters).orElse(List.of());
        List<RealParameter> exact = chosen(all, word::equalsIgnoreCase);
        return exact.isEmpty() ? chosen(all, name -> name.regionMatches(true, 0, word, 0, word.length())) : exact;
    }

    private static List<RealParameter> chosen(List<RealParameter> all, Predicate<String> named) {
        return all.stream().filter(p -> p.names().anyMatch(named)).toList();
    }

    /// Whether a value is right for a parameter, as far as that is known: those of a plain text are not listed.
    public static boolean takes(String cmdlet, String parameter, String value) {
        return parameters(cmdlet, parameter).stream()
                .anyMatch(p -> p.values().isEmpty() || p.values().stream().anyMatch(value::equalsIgnoreCase));
    }

    /// Returns whether a parameter takes a list on Windows, if its declaration says otherwise.
    public static Optional<Boolean> takesList(String cmdlet, String parameter) {
        return Optional.ofNullable(TAKES_LIST.get(cmdlet + " " + parameter));
    }

    /// Whether a property of what a cmdlet gives can be set there.
    public static boolean property(String cmdlet, String name) {
        return PROPERTIES.getOrDefault(cmdlet, List.of()).stream().anyMatch(name::equalsIgnoreCase);
    }

    /// One of its parameters.
    ///
    /// @param position 0, 1, 2… when it may stand without its name, else -1
    /// @param isSwitch takes no value
    /// @param values   the words that it takes, where they are known
    public record RealParameter(
            String name, List<String> aliases, int position, boolean isSwitch, List<String> values) {
        public RealParameter {
            aliases = List.copyOf(aliases);
            values = List.copyOf(values);
        }

        Stream<String> names() {
            return Stream.concat(Stream.of(name), aliases.stream());
        }

        /// `Number/DeviceId:0`, `Force?`, `Category:1=Default,LiveMigration`
        private static RealParameter read(String text) {
            String[] sides = text.split("=", 2);
            boolean isSwitch = sides[0].endsWith("?");
            String[] parts = sides[0].replace("?", "").split(":", 2);
            List<String> names = List.of(parts[0].split("/", -1));
            int position = parts.length == 1 ? -1 : Integer.parseInt(parts[1]);
            return new RealParameter(
                    names.getFirst(),
                    names.subList(1, names.size()),
                    position,
                    isSwitch,
                    sides.length == 1 ? List.of() : List.of(sides[1].split(",", -1)));
        }
    }

    private static void read() {
        InputStream file =
                Objects.requireNonNull(RealCmdlet.class.getResourceAsStream("/io/faultline/console/known.txt"));
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8))) {
            reader.lines().filter(line -> !line.startsWith("#")).forEach(RealCmdlet::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void add(String line) {
        List<String> words = new ArrayList<>(Arrays.asList(line.split(" ", -1)));
        String module = words.removeFirst();
        if (module.equals("*")) {
            String named = words.removeFirst();
            words.forEach(name -> ALL.put(name, new RealCmdlet(name, named, "NotModelled", List.of())));
            return;
        }
        String name = words.removeFirst();
        if (module.equals("~")) {
            words.forEach(noun -> NOUN_PREFIXES.put(noun.replace("!", ""), noun.startsWith("!") ? "" : name));
            return;
        }
        if (module.equals("=")) {
            words.forEach(word -> TAKES_LIST.put(name + " " + word.replace("[]", ""), word.endsWith("[]")));
            return;
        }
        if (module.equals(".")) {
            PROPERTIES.put(name, List.copyOf(words));
            return;
        }
        boolean told = !words.isEmpty() && words.getFirst().startsWith("=");
        String ledger = told ? words.removeFirst().substring(1) : "NotModelled";
        ALL.put(
                name,
                new RealCmdlet(
                        name,
                        module,
                        ledger,
                        words.stream().map(RealParameter::read).toList()));
    }

    /// `Get` of `Get-VM`.
    public static String verb(String cmdlet) {
        return cmdlet.substring(0, Math.max(0, cmdlet.indexOf('-'))).toLowerCase(Locale.ROOT);
    }
}
