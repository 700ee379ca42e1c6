package io.faultline.processor;

import io.faultline.fabric.CpuVendor;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds everything in a text that identifies a processor: model numbers, versions, code names and vendors. Any number
/// that could be a model counts, whatever separates it from the others.
public final class ProcessorMentions {
    private static final Pattern SPECIFICATIONS = Pattern.compile("(?i)\\b(?:"
            + String.join(
                    "|",
                    "\\d+(?:[.,]\\d+)? ?(?:[gm]hz|[gm]t/s|[kmgt]i?b)",
                    "\\d{1,3}[ -]?(?:cores?|threads?)",
                    "(?:ddr\\d|(?:fc)?lga|socket)[ -]?\\d{4}",
                    "(?:windows|server|ws) ?20[12]\\d",
                    // A memory speed after the wattage, and a price
                    "\\d{2,3}w, ?\\d\\d(?:00|33|66)",
                    "\\d+ ?(?:eur|usd|gbp|chf)",
                    // Part numbers and server models

                    "p?\\d{5,6}-[a-z0]\\d\\d",
                    "[rcs]\\d{4}",
                    "(?:s[rtdn]|rh)\\d{3,4}h? ?v\\d",
                    "x3\\d{3} m\\d")
            + ")\\b");

    private static final Pattern MODEL = Pattern.compile(
            "(?:\\be[357]|(?<!\\d))(\\d{4,5}|\\b[79](?:[a-z]\\d|\\d[a-z])\\d|model \\d+)([a-uw-z]{0,2})(?: ?v ?(\\d))?\\b");

    /// The numbers of Xeon Scalable, Xeon 6, Xeon E3 to E7 and EPYC.
    private static final Pattern SERVER_NUMBER =
            Pattern.compile("[3-9][1-5]\\d\\d|(?:56|67|69|[1248][2468])\\d\\d|[789]\\w\\w[1-5]|model.*");

    private static final Pattern PRODUCT_LINE = Pattern.compile(
            "\\b(?:xeon|epyc|opteron|ryzen(?: \\d)?|threadripper|pro|bronze|silver|gold|platinum|[eiw]\\d|[delwx]) ?$");

    /// A second model that repeats only the end of the first: `6130/40`, `v3/4`, `Zen 2/3`.
    private static final Pattern SHORTENED =
            Pattern.compile("(?i)(?:\\d{4}[a-z]?|v\\d|zen ?\\d) ?(?:[/&+]|and|or) ?\\d{1,3}(?![\\w.,]| x)");

    private static final Pattern VERSION = Pattern.compile("(?<![a-z])v ?(\\d)\\b");
    private static final Pattern DETACHED_VERSION =
            Pattern.compile("\\b(e[357] ?l?\\d{4}[a-uw-z]{0,2})\\b(?! v ?\\d)(.*?) (v ?\\d)\\b");
    private static final Pattern ORDINAL = Pattern.compile("\\b[1-6](?=st|nd|rd|th)|(?<=\\b(?:zen|gen) ?)[1-6]\\b");
    private static final Pattern INTEL = Pattern.compile("\\b(?:intel|xeon|bronze|silver|gold|platinum|e[357])\\b");
    private static final Pattern AMD = Pattern.compile("\\b(?:amd|epyc|opteron|ryzen)\\b");

    private ProcessorMentions() {}

    /// Returns whether a text names more than one model, generation or vendor.
    public static boolean areSeveral(String text) {
        String words = ProcessorNames.informalWords(text);
        // Beside a known server processor, a number outside the server ranges belongs to other hardware.
        boolean server = isServerProcessor(text);
        List<MatchResult> models = MODEL.matcher(words)
                .results()
                .filter(model -> !server
                        || SERVER_NUMBER.matcher(model.group(1)).matches()
                        || PRODUCT_LINE.matcher(words).region(0, model.start(1)).find())
                .toList();
        return differ(models.stream().map(model -> model.group(1) + model.group(2) + model.group(3)))
                || differ(VERSION.matcher(words).results().map(version -> version.group(1)))
                || differ(generations(words))
                || ordinalsDiffer(words, models)
                || (!server && listsServerProcessor(text))
                || SHORTENED.matcher(withoutSpecifications(text)).find()
                || (INTEL.matcher(words).find() && AMD.matcher(words).find());
    }

    /// Removes clock speeds, memory types and other figures that could be taken for a model.
    static String withoutSpecifications(String text) {
        return SPECIFICATIONS.matcher(text).replaceAll(" ");
    }

    /// Returns `e5 2680 v4 14c` for `e5 2680 14c v4`.
    static String withVersionAtModel(String words) {
        return DETACHED_VERSION.matcher(words).replaceFirst("$1 $3$2");
    }

    /// `Skylake W-2145` is one workstation processor, but `Skylake and W-2145` also names a server generation.
    private static boolean listsServerProcessor(String text) {
        return Stream.of(text.split("[/+&>→,;]| (?:and|or|to|vs\\.?) ", 20))
                .anyMatch(ProcessorMentions::isServerProcessor);
    }

    private static boolean isServerProcessor(String text) {
        return ProcessorNames.interpret(text)
                .filter(model -> !model.generation().isEmpty())
                .isPresent();
    }

    /// Returns the generations that are named, and that of the model number.
    private static Stream<String> generations(String words) {
        List<String> named = new ArrayList<>();
        String rest = words;
        for (CpuVendor vendor : CpuVendor.values()) {
            for (String generation : CpuCompatibility.generations(vendor)) {
                String brand = vendor == CpuVendor.INTEL ? "xeon" : "epyc";
                String without = rest.replaceAll(
                        "\\b" + ProcessorNames.normalize(generation).replace(" ", " ?") + "\\b", brand);
                if (!without.equals(rest)) {
                    named.add(generation);
                    rest = without;
                }
            }
        }
        String ofModel =
                ProcessorNames.interpret(rest).map(ProcessorModel::generation).orElse("");
        boolean otherVendor = INTEL.matcher(rest).find() && AMD.matcher(rest).find();
        return Stream.concat(named.stream(), Stream.of(ofModel).filter(name -> !name.isEmpty() || otherVendor));
    }

    /// The generation is the second digit of a Xeon Scalable, and the last of an EPYC.
    private static boolean ordinalsDiffer(String words, List<MatchResult> models) {
        int digit = words.contains("epyc") ? 3 : 1;
        Stream<String> ofModels = models.stream()
                .filter(_ -> words.matches(".*(epyc|bronze|silver|gold|platinum).*"))
                .map(model -> model.group(1).substring(digit, digit + 1));
        return differ(Stream.concat(ORDINAL.matcher(words).results().map(MatchResult::group), ofModels));
    }

    private static boolean differ(Stream<String> values) {
        return values.distinct().count() > 1;
    }
}
