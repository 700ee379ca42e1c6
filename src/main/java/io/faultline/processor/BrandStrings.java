package io.faultline.processor;

import io.faultline.fabric.CpuVendor;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Maps the model numbers of Xeon and EPYC server processors to generations.
///
/// Xeon E3 v5 and v6, Xeon E, D and W, the Xeon 6300 series and EPYC 3000 and 4000 are left out on purpose: they are
/// not built on the server processors of their time, and may lack features such as AVX-512.
final class BrandStrings {
    private static final String SCALABLE = "(?:bronze|silver|gold|platinum) ?[3-9]";
    /// `e5 2687w`, `e31230` or `e7 l8867`, after the series. A suffix never contains the `v` of the version.
    private static final String E_NUMBER = " ?l?\\d{4}[a-uw-z]{0,2}";
    private static final String E_VERSION = "e[357](?:" + E_NUMBER + ")? ?v ?";

    /// The first match counts, so exceptions precede their series.
    private static final List<Series> XEON = List.of(
            xeon("[elwx]55\\d\\d|[elx][67]5\\d\\d|w35\\d\\d|x34\\d\\d", "Nehalem"),
            xeon("[elx]56\\d\\d|w36\\d\\d", "Westmere"),
            xeon("e7" + E_NUMBER + "(?! v)", "Westmere"),
            xeon("e[35]" + E_NUMBER + "(?! v)", "Sandy Bridge"),
            xeon(E_VERSION + "2", "Ivy Bridge"),
            xeon(E_VERSION + "3", "Haswell"),
            xeon(E_VERSION + "4", "Broadwell"),
            xeon(SCALABLE + "1\\d\\d[a-z]*", "Skylake"),
            xeon(SCALABLE + "2\\d\\d[a-z]*", "Cascade Lake"),
            xeon(SCALABLE + "3\\d\\d ?h[lc]?", "Cooper Lake"),
            xeon(SCALABLE + "3\\d\\d[a-z]*", "Ice Lake"),
            xeon(SCALABLE + "4\\d\\d[a-z]*|max 94\\d\\d", "Sapphire Rapids"),
            // The smallest models sold as fifth generation use the die of the fourth.
            xeon("bronze ?3508u|silver ?(?:4509y|4510t?)", "Sapphire Rapids"),
            xeon(SCALABLE + "5\\d\\d[a-z]*", "Emerald Rapids"),
            xeon("67\\d\\de", "Sierra Forest"),
            xeon("6[579]\\d\\dp", "Granite Rapids"));

    /// The last digit is the generation. Bergamo (97x4) and Siena (8xx4) have the features of Genoa.
    private static final List<Series> EPYC = List.of(
            epyc("7[0-9a-z]{2}1", "Naples"),
            epyc("7[0-9a-z]{2}2", "Rome"),
            epyc("7[0-9a-z]{2}3", "Milan"),
            epyc("[89][0-9a-z]{2}4", "Genoa"),
            epyc("9[0-9a-z]{2}5", "Turin"));

    private record Series(Pattern pattern, String generation) {}

    private BrandStrings() {}

    /// Returns the generation of the model number in the given lower-case, space-separated words.
    static Optional<String> generation(CpuVendor vendor, String words) {
        List<Series> candidates = switch (vendor) {
            case INTEL -> XEON;
            case AMD -> EPYC;
        };
        return candidates.stream()
                .filter(series -> series.pattern().matcher(words).find())
                .map(Series::generation)
                .findFirst();
    }

    /// The model must follow the brand directly, because Pentium and Core processors reuse these numbers.
    private static Series xeon(String model, String generation) {
        String brand = "\\b(?:xeon (?:6 )?(?:cpu |processor )?|intel (?=e[357] |" + SCALABLE + "))";
        return new Series(Pattern.compile(brand + "(?:" + model + ")\\b"), generation);
    }

    private static Series epyc(String model, String generation) {
        return new Series(Pattern.compile("\\bepyc (?:embedded )?" + model + "[a-z]{0,2}\\b"), generation);
    }
}
