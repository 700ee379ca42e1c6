package io.faultline.planning.inventory.reader;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A value of a host, with the headings that suggest it in any table.
enum HostField {
    MEMORY(
            "memory",
            "(#|host)?" + HeadingWords.ANY + "(ram|mem|memory|arbeitsspeicher|m[eé]moire|mem[oó]ria)"
                    + HeadingWords.ANY),
    CORES(
            "cores",
            "(host)?" + HeadingWords.NUMBER + HeadingWords.ANY
                    + "(cpu|processor|p)?(total)?(cores?|kerne)(count|total)?"),
    SOCKETS("sockets", HeadingWords.NUMBER + "(of)?(cpu|processor)?(sockets?|packages|pkgs)(count)?"),
    CORES_PER_SOCKET("cores per socket", "(cpu)?cores(per)?(socket|cpu|processor)"),
    THREADS(
            "logical processors",
            HeadingWords.NUMBER + "(of|total)?((cpu)?threads|logical(processors?|cpus?|cores))(count)?"),
    MODEL("processor", "(cpu|processor)(model|type|name|description)?"),
    USAGE("processor usage", "cpu(usage|utili[sz]ation)(%|pct|percent)?");

    private static final Pattern CPU_COUNT = Pattern.compile(HeadingWords.NUMBER + "(of)?(cpu|processor)s?(count)?");

    private final String title;
    private final Pattern headings;

    HostField(String title, String headings) {
        this.title = title;
        this.headings = Pattern.compile(headings);
    }

    String title() {
        return title;
    }

    /// Returns the heading of the column that has this value.
    Optional<String> findIn(TablePreview table) {
        if (this == CORES && table.headings().containsAll(List.of("NumCpu", "CpuTotalMhz"))) {
            // Get-VMHost of PowerCLI counts cores as NumCpu.
            return Optional.of("NumCpu");
        }
        if (this == SOCKETS
                && table.headingsLike(headings).findAny().isEmpty()
                && CORES_PER_SOCKET.findIn(table).isPresent()) {
            // Beside the cores of each, a number of CPUs counts sockets.
            return table.headingsLike(CPU_COUNT).filter(table::hasAmounts).findFirst();
        }
        return table.headingsLike(headings)
                .filter(heading -> heading.matches("(?i).*(%|pct|percent).*") == (this == USAGE))
                .filter(heading -> !heading.matches("(?i).*(vm|guest|virtual|alloc|assigned|provisioned).*"))
                .filter(heading -> !table.values(heading).isEmpty())
                .filter(heading -> this == USAGE || table.hasAmounts(heading) != (this == MODEL))
                // Beside a total, a plain heading may be the usage or the value for one socket.
                .min(Comparator.comparing(heading -> !heading.matches("(?i).*(total|max).*")));
    }
}
