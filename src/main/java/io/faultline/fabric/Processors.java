package io.faultline.fabric;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.SequencedMap;

/// The processors that are known: data, in `processors.properties` beside this class. It is a constant of the program,
/// as the text of a class is.
public final class Processors {
    private static final ResourceBundle DATA = ResourceBundle.getBundle("io.faultline.fabric.processors", Locale.ROOT);

    private static final Map<CpuVendor, List<String>> GENERATIONS = new EnumMap<>(CpuVendor.class);
    private static final Map<CpuVendor, FeatureSet> MINIMUM = new EnumMap<>(CpuVendor.class);
    private static final SequencedMap<String, Cpu> KNOWN = new LinkedHashMap<>();

    static {
        for (CpuVendor vendor : CpuVendor.values()) {
            List<String> names =
                    List.of(DATA.getString(vendor.toString()).strip().split(", *"));
            GENERATIONS.put(vendor, names);
            MINIMUM.put(vendor, FeatureSet.of(vendor, words("Minimum")).with(speculation(vendor)));
            for (String name : names) {
                KNOWN.put(name, readGeneration(vendor, name));
            }
        }
    }

    private Processors() {}

    public static List<String> generations(CpuVendor vendor) {
        return GENERATIONS.getOrDefault(vendor, List.of());
    }

    /// What a guest in the fixed compatibility mode sees.
    public static FeatureSet minimum(CpuVendor vendor) {
        return Objects.requireNonNull(MINIMUM.get(vendor));
    }

    /// Controls of speculation, which a host can keep back.
    public static List<String> speculation(CpuVendor vendor) {
        return words(vendor + " speculation");
    }

    public static Optional<Cpu> named(String name) {
        return Optional.ofNullable(KNOWN.get(name));
    }

    /// Reads the entry `name = number, parent, added features`.
    private static Cpu readGeneration(CpuVendor vendor, String name) {
        String[] entry = DATA.getString(name).split(", *", 3);
        FeatureSet inherited = entry[1].equals("Minimum")
                ? minimum(vendor)
                : named(entry[1]).orElseThrow().features();
        List<String> added = split(entry[2]);
        FeatureSet features = added.isEmpty() ? inherited : inherited.with(added);
        return new Cpu(vendor, Integer.parseInt(entry[0]), name, 0, features);
    }

    private static List<String> words(String key) {
        return split(DATA.getString(key));
    }

    private static List<String> split(String text) {
        return Arrays.stream(text.split(" ")).filter(word -> !word.isBlank()).toList();
    }
}
