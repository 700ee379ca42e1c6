package io.faultline.planning.result.verdict;

import io.faultline.advisor.Sentence;
import io.faultline.advisor.Times;
import io.faultline.fabric.Witness;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Wording that several checks share.
public final class Phrases {

    private static final int MOST_NAMES = 5;

    private Phrases() {}

    /// Returns `a, b and c`.
    public static String list(List<String> items) {
        int last = items.size() - 1;
        return last < 1
                ? String.join("", items)
                : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }

    /// Returns a list that names the first few items and counts the rest.
    public static String shortList(List<String> names) {
        return names.size() <= MOST_NAMES
                ? list(names)
                : String.join(", ", names.subList(0, MOST_NAMES)) + " and " + (names.size() - MOST_NAMES) + " more";
    }

    /// Formats whole hours as such, as backup schedules do: `24 h`, `47 h`.
    public static String hours(Duration time) {
        return time.toHours() > 0 && time.equals(Duration.ofHours(time.toHours()))
                ? time.toHours() + " h"
                : Times.words(time);
    }

    /// Formats a size without rounding it by more than 1 GB, upwards: `512 GB`, `1088 GB`, `2 TB`.
    public static String size(long bytes) {
        long gigabytes = Math.ceilDiv(bytes, 1L << 30);
        return gigabytes > 0 && gigabytes % 1_024 == 0 ? gigabytes / 1_024 + " TB" : gigabytes + " GB";
    }

    /// Formats an amount of storage as exactly as [#size]: `1088 GiB`, `2 TiB`.
    public static String storage(long bytes) {
        return Units.withBinaryPrefix(size(bytes));
    }

    public static String witness(Witness.Kind kind) {
        return switch (kind) {
            case DISK -> "disk witness";
            case FILE_SHARE -> "file share witness";
            case CLOUD -> "cloud witness";
        };
    }

    public static String lowerFirst(String text) {
        return Character.toLowerCase(text.charAt(0)) + text.substring(1);
    }

    public static String upperFirst(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /// Returns a statement with the ID of its rule.
    public static String cite(Sentence sentence) {
        return sentence.text() + (sentence.rule().isEmpty() ? "" : " (" + sentence.rule() + ")");
    }

    /// Leaves out each later sentence of an item that an earlier item has said. First sentences stay.
    public static List<String> withoutRepeatedSentences(List<String> items) {
        Set<String> said = new HashSet<>();
        List<String> shortened = new ArrayList<>();
        for (String item : items) {
            List<String> sentences = List.of(item.split("(?<=\\.) (?=[A-Z])", -1));
            said.add(sentences.getFirst());
            shortened.add(Stream.concat(
                            sentences.stream().limit(1),
                            sentences.stream().skip(1).filter(said::add))
                    .collect(Collectors.joining(" ")));
        }
        return shortened;
    }
}
