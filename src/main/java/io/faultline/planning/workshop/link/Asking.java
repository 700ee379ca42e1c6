package io.faultline.planning.workshop.link;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What an address of this page asks for: `?case=host-failure` a founding scenario, `?s=…` any other; with `edit` the
/// form is filled with it; `r` is what a shared link remembers of its answer, `k` the key of the design that was
/// chosen. `d` is its aim, which selects the design in a link without a key.
public sealed interface Asking {

    String CASE = "case";
    String SCENARIO = "s";
    String EDIT = "edit";
    String SEAL = "r";
    String AIM = "d";
    String KEY = "k";
    String STEP = "step";
    String FAILURE = "f";
    String WHAT_IF = "w";
    /// Marks a scenario from a lab or an assignment, to which the server's policy does not apply.
    String LAB = "lab";

    record Start() implements Asking {}

    record Form(Scenario scenario) implements Asking {}

    /// @param shared what the link remembers of an earlier answer
    /// @param design the word by which the link names the design that was chosen, if it names one
    /// @param key    identifies that design; empty in a link of an earlier release
    record Answered(Scenario scenario, Optional<Seal> shared, Optional<String> design, Optional<DesignKey> key)
            implements Asking {

        public Answered(Scenario scenario, Optional<Seal> shared, Optional<String> design) {
            this(scenario, shared, design, Optional.empty());
        }
    }

    record Unreadable(List<Problem> problems) implements Asking {}

    static Asking of(Map<String, List<String>> query) {
        boolean edit = query.containsKey(EDIT);
        try {
            Optional<Scenario> scenario = scenario(query);
            if (edit) {
                return new Form(scenario.orElseGet(Asking::blank));
            }
            return scenario.<Asking>map(one -> new Answered(
                            one,
                            seal(query),
                            first(query, AIM),
                            first(query, KEY).map(DesignKey::parse)))
                    .orElseGet(Start::new);
        } catch (ProblemException unreadable) {
            return new Unreadable(unreadable.problems());
        }
    }

    /// The address of a scenario; the short one where it is a founding scenario as it stands.
    static String address(Scenario scenario) {
        return Arrays.stream(Founding.values())
                .filter(one -> one.scenario().equals(scenario))
                .findFirst()
                .map(example -> CASE + "=" + example.key())
                .orElseGet(() -> SCENARIO + "=" + ScenarioLink.of(scenario));
    }

    /// What the address of an answer asks for, to be shared: with the design that was chosen.
    static String query(DesignSelection selection) {
        return query(selection, Seal.of(selection.advice()));
    }

    static String query(DesignSelection selection, Seal seal) {
        return query(selection.withGivenDate(selection.scenario()), selection, seal);
    }

    static String query(Scenario given, DesignSelection selection, Seal seal) {
        return query(
                new Answered(given, Optional.of(seal), selection.aim(), Optional.of(DesignKey.of(selection.design()))));
    }

    static String query(Answered asked) {
        return address(asked.scenario())
                + asked.shared().map(seal -> "&" + SEAL + "=" + seal.text()).orElse("")
                + parameter(AIM, asked.design())
                + parameter(KEY, asked.key().map(DesignKey::text));
    }

    /// Returns what a query needs at its end to be marked as [#LAB], or not.
    static String labParameter(boolean forLab) {
        return forLab ? "&" + LAB + "=1" : "";
    }

    static String parameter(String name, Optional<String> value) {
        return value.map(text -> "&" + name + "=" + URLEncoder.encode(text, StandardCharsets.UTF_8))
                .orElse("");
    }

    private static Optional<Seal> seal(Map<String, List<String>> query) {
        return first(query, SEAL).flatMap(Seal::read);
    }

    private static Optional<Scenario> scenario(Map<String, List<String>> query) {
        var founding = first(query, CASE);
        if (founding.isPresent()) {
            return Optional.of(Founding.of(founding.get())
                    .orElseThrow(() -> unknown(founding.get()))
                    .scenario());
        }
        return first(query, SCENARIO).map(ScenarioLink::read);
    }

    static Scenario blank() {
        return Scenario.of("the form", "format: faultline/scenario/1\nneeds: {}\n")
                .withHoldings(Holdings.NEW);
    }

    private static ProblemException unknown(String key) {
        var known = Arrays.stream(Founding.values()).map(Founding::key).toList();
        return ProblemException.of(Problem.unknown("the address", 0, "The scenario", key, known));
    }

    private static Optional<String> first(Map<String, List<String>> query, String name) {
        return query.getOrDefault(name, List.of()).stream().findFirst();
    }
}
