package io.faultline.processor;

import io.faultline.fabric.CpuVendor;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Maps the decimal family, model and stepping that Windows prints to server processor generations.
///
/// The numbers come from libvirt's `src/cpu_map` and Linux's `intel-family.h` and `cpu/amd.c`.
final class CpuidSignatures {
    private static final Pattern SIGNATURE =
            Pattern.compile("\\bfamily (\\d{1,3}) model (\\d{1,3})\\b(?: stepping (\\d{1,2})\\b)?");
    private static final int NO_STEPPING = -1;

    private static final List<ModelRange> AMD = List.of(
            new ModelRange(23, 0, 47, "Naples"),
            new ModelRange(23, 48, 79, "Rome"),
            new ModelRange(25, 0, 15, "Milan"),
            new ModelRange(25, 16, 31, "Genoa"),
            new ModelRange(25, 160, 175, "Genoa"), // Bergamo and Siena
            new ModelRange(26, 0, 31, "Turin"));

    private record ModelRange(int family, int first, int last, String generation) {}

    private CpuidSignatures() {}

    /// Returns the generation of the signature in the given lower-case, space-separated words.
    static Optional<String> generation(CpuVendor vendor, String words) {
        Matcher signature = SIGNATURE.matcher(words);
        if (!signature.find()) {
            return Optional.empty();
        }
        int family = Integer.parseInt(signature.group(1));
        int model = Integer.parseInt(signature.group(2));
        int stepping = signature.group(3) == null ? NO_STEPPING : Integer.parseInt(signature.group(3));
        return switch (vendor) {
            case INTEL -> family == 6 ? intel(model, stepping) : Optional.empty();
            case AMD ->
                AMD.stream()
                        .filter(range -> range.family() == family && range.first() <= model && model <= range.last())
                        .map(ModelRange::generation)
                        .findFirst();
        };
    }

    private static Optional<String> intel(int model, int stepping) {
        return switch (model) {
            case 26, 46 -> Optional.of("Nehalem");
            case 44, 47 -> Optional.of("Westmere");
            case 45 -> Optional.of("Sandy Bridge");
            case 62 -> Optional.of("Ivy Bridge");
            case 63 -> Optional.of("Haswell");
            case 79 -> Optional.of("Broadwell");
            case 85 -> model85(stepping);
            case 106 -> Optional.of("Ice Lake");
            case 143 -> Optional.of("Sapphire Rapids");
            case 207 -> Optional.of("Emerald Rapids");
            case 175 -> Optional.of("Sierra Forest");
            case 173 -> Optional.of("Granite Rapids");
            default -> Optional.empty();
        };
    }

    /// Three generations share model 85 and differ only in the stepping.
    private static Optional<String> model85(int stepping) {
        return switch (stepping) {
            case 0, 1, 2, 3, 4 -> Optional.of("Skylake");
            case 5, 6, 7 -> Optional.of("Cascade Lake");
            case 10, 11 -> Optional.of("Cooper Lake");
            default -> Optional.empty();
        };
    }
}
