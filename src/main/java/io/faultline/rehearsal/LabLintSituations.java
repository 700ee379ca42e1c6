package io.faultline.rehearsal;

import io.faultline.advisor.Technology;
import io.faultline.lab.Lab;
import io.faultline.lab.Situation;
import io.faultline.lab.Situations;
import io.faultline.lab.reader.LabFolder;
import java.util.List;
import java.util.stream.Collectors;

/// What can be said of the pool of a lab without a fabric: that each situation has an answer and can be drawn, that
/// learners get different ones, and that no technology is right so often that a habit would do.
final class LabLintSituations {
    private static final String PLACE = "scenarios";

    private final LabFolder folder;
    private final Lab lab;
    private final Situations situations;
    private final Findings findings;

    private LabLintSituations(LabFolder folder, Lab lab, Findings findings) {
        this.folder = folder;
        this.lab = lab;
        this.situations = lab.situations();
        this.findings = findings;
    }

    static void check(LabFolder folder, Lab lab, Findings findings) {
        if (!lab.hasFabric()) {
            LabLintSituations lint = new LabLintSituations(folder, lab, findings);
            lint.situations.pool().forEach(lint::answered);
            lint.differ();
            lint.drawn();
            lint.varied();
        }
    }

    private void answered(Situation one) {
        if (one.right().isEmpty()) {
            findings.add(
                    "L042",
                    PLACE + "/" + one.id() + ".yaml",
                    0,
                    one.id(),
                    "No technology meets the requirements of the scenario '" + one.id() + "': " + one.againstClosest(),
                    "Relax its requirements, or add details about its environment.");
        }
    }

    private void differ() {
        int many = situations.pool().size();
        if (many < 2 * situations.choose()) {
            findings.add(
                    "L043",
                    "lab.yaml",
                    situations.line(),
                    "",
                    "Each attempt uses " + situations.choose() + " of only " + many
                            + " scenarios, so learners get very similar questions.",
                    "Use a pool of at least " + 2 * situations.choose() + " scenarios.");
        }
    }

    private void drawn() {
        List<String> pool = situations.pool().stream().map(Situation::id).toList();
        for (String file : folder.list(PLACE)) {
            String id = file.replaceFirst("\\.yaml$", "");
            if (!pool.contains(id)) {
                findings.add(
                        "L044",
                        PLACE + "/" + file,
                        0,
                        id,
                        "The scenario '" + id + "' is never used because it is not in the pool.",
                        "Add '" + id + "' to 'pool'.");
            }
        }
        for (int place = 1; place <= situations.choose(); place++) {
            int here = place;
            if (lab.steps().stream().noneMatch(step -> step.scenario() == here)) {
                findings.add(
                        "L044",
                        "lab.yaml",
                        situations.line(),
                        String.valueOf(place),
                        "Scenario " + place + " of " + situations.choose() + " is selected, but no step uses it.",
                        "Add a step with 'scenario: " + place + "', or reduce 'choose'.");
            }
        }
    }

    private void varied() {
        for (Technology technology : Technology.FOUNDING) {
            List<String> right = situations.pool().stream()
                    .filter(one -> one.advises(technology.name()))
                    .map(Situation::id)
                    .toList();
            if (right.size() * 2 > situations.pool().size()) {
                findings.add(
                        "L045",
                        "lab.yaml",
                        situations.line(),
                        technology.name(),
                        "Always answering " + technology.title() + " is correct in " + right.size() + " of "
                                + situations.pool().size() + " scenarios: "
                                + right.stream().limit(6).collect(Collectors.joining(", "))
                                + (right.size() > 6 ? "…" : "") + ".",
                        "Add scenarios that have a different answer.");
            }
        }
    }
}
