package io.faultline.source;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Guesses what was meant by a misspelt name: the known one with the fewest letters added, dropped, changed or swapped,
/// if those are few beside its length. Letter case is not counted.
public final class Nearest {

    private static final int LISTED = 12;

    private Nearest() {}

    public static Optional<String> to(String value, Collection<String> candidates) {
        String wanted = value.toLowerCase(Locale.ROOT);
        String best = null;
        int bestDistance = Integer.MAX_VALUE;
        for (String candidate : candidates) {
            int allowed = Math.max(1, Math.max(wanted.length(), candidate.length()) / 3);
            int most = Math.min(allowed, bestDistance - 1);
            if (Math.abs(wanted.length() - candidate.length()) <= most) { // each letter more is a step
                int distance = distance(wanted, candidate.toLowerCase(Locale.ROOT));
                if (distance <= most) {
                    best = candidate;
                    bestDistance = distance;
                }
            }
        }
        return Optional.ofNullable(best).or(() -> within(wanted, candidates));
    }

    /// `2025` of `Windows Server 2025`, `HV02` of `HV02.contoso.com`.
    private static Optional<String> within(String wanted, Collection<String> candidates) {
        List<String> words = List.of(wanted.split("[^\\p{L}\\p{N}_-]+"));
        return candidates.stream()
                .filter(candidate -> candidate.length() > 2 && words.contains(candidate.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    /// Returns a suggestion as a complete sentence: the nearest name, else the list of those that are known.
    /// The value itself is never suggested.
    public static String maybe(String value, Collection<String> known) {
        List<String> candidates =
                known.stream().filter(name -> !name.equals(value)).toList();
        return to(value, candidates)
                .map(near -> "Did you mean " + near + "?")
                .orElseGet(() -> candidates.isEmpty()
                        ? "No value is valid here. Remove it."
                        : "Valid values: " + listed(candidates) + ".");
    }

    private static String listed(Collection<String> candidates) {
        String first = String.join(", ", candidates.stream().limit(LISTED).toList());
        return candidates.size() > LISTED ? first + " and " + (candidates.size() - LISTED) + " more" : first;
    }

    private static int distance(String from, String to) {
        int[] before = new int[to.length() + 1];
        int[] last = new int[to.length() + 1];
        int[] now = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            last[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            now[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int change = from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1;
                now[j] = Math.min(Math.min(last[j], now[j - 1]) + 1, last[j - 1] + change);
                if (i > 1 && j > 1 && swapped(from, i, to, j)) {
                    now[j] = Math.min(now[j], before[j - 2] + 1);
                }
            }
            int[] spare = before;
            before = last;
            last = now;
            now = spare;
        }
        return last[to.length()];
    }

    private static boolean swapped(String from, int i, String to, int j) {
        return from.charAt(i - 1) == to.charAt(j - 2) && from.charAt(i - 2) == to.charAt(j - 1);
    }
}
