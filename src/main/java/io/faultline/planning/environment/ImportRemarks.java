package io.faultline.planning.environment;

import io.faultline.advisor.ScenarioField;
import io.faultline.units.Plural;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects the questions, assumptions and warnings of an environment, each once.
final class ImportRemarks {

    private static final int NAMES_SHOWN = 3;

    private final Set<ScenarioField<?>> questions = new LinkedHashSet<>();
    private final Set<String> assumptions = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    void ask(ScenarioField<?> field) {
        questions.add(field);
    }

    void assume(String sentence) {
        assumptions.add(sentence);
    }

    void warn(String sentence) {
        warnings.add(sentence);
    }

    /// Returns the questions in the order of the scenario form.
    List<ScenarioField<?>> questions() {
        return ScenarioField.all().stream().filter(questions::contains).toList();
    }

    List<String> assumptions() {
        return List.copyOf(assumptions);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /// Returns a count with the first names: `5 VMs (A, B, C, …)`.
    static String some(List<String> names, String noun) {
        return Plural.grouped(names.size(), noun) + " ("
                + String.join(", ", names.subList(0, Math.min(NAMES_SHOWN, names.size())))
                + (names.size() > NAMES_SHOWN ? ", …)" : ")");
    }
}
