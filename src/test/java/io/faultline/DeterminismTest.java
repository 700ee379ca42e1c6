package io.faultline;

import static io.faultline.DeterminismTest.Ban.calls;
import static io.faultline.DeterminismTest.Ban.formsWithout;
import static io.faultline.DeterminismTest.Ban.packages;
import static io.faultline.DeterminismTest.Ban.shortCalls;
import static io.faultline.DeterminismTest.Ban.types;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Collator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// The same seed gives the same history on every machine, so the sealed core may not use ambient time, chance, order or
/// the outside world. A text that is stored, compared or read back may not depend on the language, the time zone or the
/// encoding of the machine that made it: that holds for every plain room. Each ban says what to use instead: a ban
/// without a way out only makes people angry.
@Tag("long")
@Tag("essential")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeterminismTest {

    /// Rooms that make or read texts which outlive them: histories, verdicts, names, JSON, files.
    private static final String[] PLAIN = {
        "io.faultline.console",
        "io.faultline.blueprint",
        "io.faultline.source",
        "io.faultline.lab",
        "io.faultline.grading",
        "io.faultline.advisor",
        "io.faultline.planning.design",
        "io.faultline.planning.assessment",
        "io.faultline.planning.search",
        "io.faultline.planning.simulation",
        "io.faultline.planning.result",
        "io.faultline.planning.runbook",
        "io.faultline.rehearsal",
        "io.faultline.ledger",
        "io.faultline.cli",
        "io.faultline.workbench",
        "io.faultline.account",
        "io.faultline.course"
    };

    private static final String[] CORE =
            Core.rooms().stream().map("io.faultline."::concat).toArray(String[]::new);

    private static final List<Ban> LANGUAGE = List.of(
            formsWithout(
                    Locale.class,
                    "String.format(Locale.ROOT, …)",
                    "a German machine writes 40,5, and an Arabic one other digits",
                    "java.lang.String",
                    "format",
                    "formatted"),
            formsWithout(
                    Locale.class,
                    "the form that takes Locale.ROOT",
                    "a Turkish machine makes an ı of an I",
                    "java.lang.String",
                    "toLowerCase",
                    "toUpperCase"),
            formsWithout(
                    Locale.class,
                    "the form that takes Locale.ROOT",
                    "each language has its own names and digits",
                    "java.time.format.DateTimeFormatter",
                    "ofPattern",
                    "ofLocalizedDate",
                    "ofLocalizedTime",
                    "ofLocalizedDateTime"),
            formsWithout(
                    Charset.class,
                    "the form that takes StandardCharsets.UTF_8",
                    "a machine may have another encoding",
                    "java.lang.String",
                    "getBytes"),
            formsWithout(
                    Charset.class,
                    "the form that takes StandardCharsets.UTF_8",
                    "a machine may have another encoding",
                    "java.io.InputStreamReader",
                    "<init>"),
            formsWithout(
                    Charset.class,
                    "the form that takes StandardCharsets.UTF_8",
                    "a machine may have another encoding",
                    "java.io.OutputStreamWriter",
                    "<init>"),
            types("Files, which reads and writes UTF-8", "a machine may have another encoding", "java.io.FileReader"),
            types("Files, which reads and writes UTF-8", "a machine may have another encoding", "java.io.FileWriter"),
            calls("StandardCharsets.UTF_8", "a machine may have another", "java.nio.charset.Charset", "defaultCharset"),
            calls("Locale.ROOT", "each machine has its own", "java.util.Locale", "getDefault", "setDefault"),
            calls("a new line: \\n", "Windows has another", "java.lang.System", "lineSeparator"),
            calls("ZoneOffset.UTC", "each machine has its own", "java.time.ZoneId", "systemDefault"),
            calls("Clock.systemUTC", "each machine has its own zone", "java.time.Clock", "systemDefaultZone"),
            types(
                    "java.time with ZoneOffset.UTC",
                    "it takes the zone of the machine",
                    "java.util.TimeZone",
                    "java.util.Calendar",
                    "java.util.Date"),
            types("String.format(Locale.ROOT, …)", "it takes the language of the machine", "java.util.Formatter"),
            formsWithout(
                    Locale.class,
                    "the form that takes Locale.ROOT",
                    "it takes the language of the machine",
                    "java.util.ResourceBundle",
                    "getBundle"),
            types(
                    "String.compareTo and String.format(Locale.ROOT, …)",
                    "its formats and orders are those of a language",
                    "java.text.Collator",
                    "java.text.NumberFormat",
                    "java.text.DecimalFormat",
                    "java.text.DateFormat",
                    "java.text.SimpleDateFormat",
                    "java.text.MessageFormat",
                    "java.text.BreakIterator"));

    private static final List<Ban> BANS = List.of(
            types(
                    "TreeMap, EnumMap, LinkedHashMap or kernel.Table",
                    "hash order may differ from run to run",
                    "java.util.HashMap",
                    "java.util.HashSet",
                    "java.util.Hashtable",
                    "java.util.IdentityHashMap",
                    "java.util.WeakHashMap"),
            calls(
                    "List.of, TreeSet, EnumSet or Collections.unmodifiableSet of an ordered one",
                    "it iterates in another order in each JVM",
                    "java.util.Set",
                    "of",
                    "copyOf"),
            calls(
                    "TreeMap, or Collections.unmodifiableMap of an ordered one",
                    "it iterates in another order in each JVM",
                    "java.util.Map",
                    "of",
                    "ofEntries",
                    "copyOf"),
            calls(
                    "toList, or toCollection(TreeSet::new)",
                    "its sets and maps are hashed",
                    "java.util.stream.Collectors",
                    "toSet",
                    "toUnmodifiableSet",
                    "toUnmodifiableMap",
                    "toConcurrentMap",
                    "groupingByConcurrent"),
            shortCalls(
                    3, "the form that takes TreeMap::new", "its map is hashed", "java.util.stream.Collectors", "toMap"),
            shortCalls(
                    2,
                    "the form that takes TreeMap::new",
                    "its map is hashed",
                    "java.util.stream.Collectors",
                    "groupingBy"),
            calls(
                    "StrictMath",
                    "its last bits differ between processors",
                    "java.lang.Math",
                    "exp expm1 log log10 log1p pow sin cos tan asin acos atan atan2 sinh cosh tanh cbrt hypot"
                            .split(" ")),
            calls("kernel.Dice", "chance is keyed by seed, stream and subject", "java.lang.Math", "random"),
            types(
                    "kernel.Dice",
                    "chance is keyed by seed, stream and subject",
                    "java.util.Random",
                    "java.util.SplittableRandom",
                    "java.security.SecureRandom",
                    "java.util.concurrent.ThreadLocalRandom"),
            packages("kernel.Dice", "chance is keyed by seed, stream and subject", "java.util.random"),
            calls("an id from the blueprint or a counter in the state", "it is chance", "java.util.UUID", "randomUUID"),
            calls("a number of the state", "it is an address in memory", "java.lang.System", "identityHashCode"),
            calls(
                    "kernel.SimTime, handed in",
                    "the core has no clock but its own",
                    "java.lang.System",
                    "nanoTime",
                    "currentTimeMillis"),
            calls(
                    "kernel.SimTime, handed in",
                    "the core has no clock but its own",
                    "java.time.temporal.Temporal",
                    "now"),
            types(
                    "kernel.SimTime, handed in",
                    "the core has no clock but its own",
                    "java.time.Clock",
                    "java.time.ZoneId",
                    "java.util.Date"),
            types(
                    "a timer in kernel.TimerQueue",
                    "the core has one thread, its caller's",
                    "java.lang.Thread",
                    "java.util.Timer"),
            packages("a timer in kernel.TimerQueue", "the core has one thread, its caller's", "java.util.concurrent"),
            calls("stream", "the core has one thread, its caller's", "java.util.Collection", "parallelStream"),
            calls("a plain stream", "the core has one thread, its caller's", "java.util.stream.BaseStream", "parallel"),
            packages(
                    "values handed in and events handed out",
                    "the core neither reads nor writes",
                    "java.io",
                    "java.nio.file",
                    "java.nio.channels",
                    "java.net",
                    "java.sql"),
            calls(
                    "a constant or a part of the state",
                    "a machine's settings are not in the journal",
                    "java.lang.System",
                    "getenv",
                    "getProperty"),
            packages("an event: the history is the log", "the core does not log", "java.util.logging", "org.slf4j"),
            types("an event: the history is the log", "the core does not log", "java.lang.System$Logger"),
            packages(
                    "plain Java",
                    "the core must live without the server",
                    "org.springframework.beans",
                    "org.springframework.boot",
                    "org.springframework.context",
                    "org.springframework.core",
                    "org.springframework.stereotype",
                    "jakarta"));

    private final JavaClasses core = imported(CORE);

    @Test
    void theCoreUsesNothingThatDiffersFromRunToRun() {
        assertThat(offencesIn(core, BANS)).isEmpty();
    }

    @Test
    void noTextOfACoreOrPlainRoomDependsOnTheMachinesLanguage() {
        assertThat(offencesIn(core, LANGUAGE))
                .filteredOn(line -> !line.startsWith("io.faultline.kernel.Fingerprint")) // %x is 0 to f everywhere
                .isEmpty();
        assertThat(offencesIn(imported(PLAIN), LANGUAGE))
                // X509Certificate has no other type for its validity period, which becomes an Instant at once.
                .filteredOn(line -> !line.startsWith("io.faultline.cli.ServerCertificate uses Date."))
                .isEmpty();
    }

    /// Class files keep no trace of it but a constant, so the sources are read.
    @Test
    void aNewLineIsTheSameOnEverySystem() throws IOException {
        for (String room : Stream.concat(Stream.of(CORE), Stream.of(PLAIN)).toList()) {
            try (var files = Files.walk(Path.of("src/main/java", room.split("\\.")))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (!room.endsWith(".cli")) { // speaks to a terminal, which has new lines of its own
                        assertThat(Files.readString(file))
                                .as("%s uses %%n. Maybe \\n.", file)
                                .doesNotContain("%n");
                    }
                }
            }
        }
    }

    @Test
    void theBansBite() {
        var planted = new ClassFileImporter().importClasses(Planted.class);
        assertThat(offencesIn(planted, BANS))
                .anyMatch(line -> line.contains("HashMap"))
                .anyMatch(line -> line.contains("UUID.randomUUID"))
                .anyMatch(line -> line.contains("System.nanoTime"))
                .anyMatch(line -> line.contains("Set.of"))
                .anyMatch(line -> line.contains("Math.pow"))
                .anyMatch(line -> line.contains("Collectors.toMap"))
                .anyMatch(line -> line.contains("Thread"));
        assertThat(offencesIn(planted, LANGUAGE))
                .anyMatch(line -> line.contains("String.formatted"))
                .anyMatch(line -> line.contains("String.format "))
                .anyMatch(line -> line.contains("String.toLowerCase"))
                .anyMatch(line -> line.contains("Collator"))
                .anyMatch(line -> line.contains("System.lineSeparator"))
                .noneMatch(line -> line.contains("toUpperCase"));
    }

    private static JavaClasses imported(String... rooms) {
        return new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(rooms);
    }

    private static List<String> offencesIn(JavaClasses classes, List<Ban> bans) {
        return classes.stream()
                .flatMap(user -> {
                    List<JavaCodeUnitAccess<?>> accesses = List.copyOf(user.getCodeUnitAccessesFromSelf());
                    return bans.stream().flatMap(ban -> ban.offencesIn(user, accesses));
                })
                .distinct()
                .sorted()
                .toList();
    }

    /// What may not be used, what to use instead, and why.
    record Ban(String instead, String because, BiPredicate<String, String> type, Predicate<CodeUnitAccessTarget> call) {

        static Ban types(String instead, String because, String... names) {
            var banned = List.of(names);
            return new Ban(instead, because, (pack, name) -> banned.contains(name), target -> false);
        }

        static Ban packages(String instead, String because, String... names) {
            return new Ban(
                    instead,
                    because,
                    (pack, name) -> Stream.of(names).anyMatch(ban -> (pack + ".").startsWith(ban + ".")),
                    target -> false);
        }

        static Ban calls(String instead, String because, String owner, String... names) {
            return shortCalls(Integer.MAX_VALUE, instead, because, owner, names);
        }

        /// Bans only the forms that take no parameter of a type.
        static Ban formsWithout(Class<?> parameter, String instead, String because, String owner, String... names) {
            var banned = List.of(names);
            return new Ban(
                    instead,
                    because,
                    (pack, name) -> false,
                    target -> target.getOwner().getName().equals(owner)
                            && banned.contains(target.getName())
                            && target.getRawParameterTypes().stream()
                                    .noneMatch(type -> type.isEquivalentTo(parameter)));
        }

        /// Bans only the forms with at most so many parameters.
        static Ban shortCalls(int most, String instead, String because, String owner, String... names) {
            var banned = List.of(names);
            return new Ban(
                    instead,
                    because,
                    (pack, name) -> false,
                    target -> banned.contains(target.getName())
                            && target.getOwner().isAssignableTo(owner)
                            && target.getRawParameterTypes().size() <= most);
        }

        Stream<String> offencesIn(JavaClass user, List<JavaCodeUnitAccess<?>> accesses) {
            var used = user.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(target -> type.test(target.getPackageName(), target.getName()))
                    .map(target -> target.getSimpleName());
            var called = accesses.stream()
                    .filter(access -> call.test(access.getTarget()))
                    .map(access -> "%s.%s (line %d)"
                            .formatted(
                                    access.getTargetOwner().getSimpleName(),
                                    access.getTarget().getName(),
                                    access.getLineNumber()));
            return Stream.concat(used, called)
                    .map(what -> "%s uses %s. Maybe use %s: %s.".formatted(user.getName(), what, instead, because));
        }
    }

    /// Breaks some of the bans, so that the test above can fail.
    @SuppressWarnings("unused")
    private static final class Planted {
        Object sins() {
            new Thread(() -> {}).interrupt();
            return List.of(
                    new HashMap<String, String>(),
                    Set.of(1, 2),
                    UUID.randomUUID(),
                    System.nanoTime(),
                    Math.pow(2, 0.5),
                    "%d".formatted(1) + String.format("%d", 1),
                    "I".toLowerCase() + "i".toUpperCase(Locale.ROOT),
                    Collator.getInstance(),
                    System.lineSeparator(),
                    Stream.of(1).collect(Collectors.toMap(each -> each, each -> each)));
        }
    }
}
