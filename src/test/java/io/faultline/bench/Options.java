package io.faultline.bench;

import java.util.List;
import java.util.Optional;

/// `--name value` pairs of a bench.
record Options(List<String> words) {
    static Options of(String... args) {
        return new Options(List.of(args));
    }

    boolean has(String name) {
        return words.contains(name);
    }

    /// Returns the word after the option, or empty if the option is absent.
    ///
    /// @throws IllegalArgumentException if the option has no value
    Optional<String> value(String name) {
        int at = words.indexOf(name);
        if (at >= 0 && at + 1 == words.size()) {
            throw new IllegalArgumentException(name + " needs a value.");
        }
        return at < 0 ? Optional.empty() : Optional.of(words.get(at + 1));
    }

    int number(String name, int otherwise) {
        int at = words.indexOf(name);
        return at < 0 || at + 1 >= words.size() ? otherwise : Integer.parseInt(words.get(at + 1));
    }
}
