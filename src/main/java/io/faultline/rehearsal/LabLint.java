package io.faultline.rehearsal;

import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabFolder;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.LongStream;

/// Proves a lab: that it can be solved on every seed, that doing nothing solves nothing, that plausible
/// mistakes cost exactly what they should, that every line of a right solution counts, and that what its texts
/// say can be typed. An author never has to guess.
public final class LabLint {
    /// Seeds that are tried unless somebody asks for more.
    public static final int SEEDS = 5;

    private LabLint() {}

    /// Everything that is wrong with a lab; nothing when it is sound.
    public static List<Finding> check(LabLibrary library, String id) {
        return check(library, id, SEEDS);
    }

    /// @param seeds 1 to this
    public static List<Finding> check(LabLibrary library, String id, int seeds) {
        Lab lab;
        try {
            lab = library.lab(id);
        } catch (ProblemException unreadable) {
            return unreadable.problems().stream()
                    .map(problem -> new Finding("L001", problem))
                    .toList();
        }
        return check(library.folder(id), lab, seeds, _ -> {});
    }

    /// Runs all checks on a lab that has been read from the folder.
    ///
    /// @param progress receives the percentage that is done
    public static List<Finding> check(LabFolder folder, Lab lab, int seeds, IntConsumer progress) {
        Findings findings = new Findings(folder);
        List<Long> drawn = checkDefinition(folder, lab, seeds, findings);
        if (!drawn.isEmpty()) {
            new LabLintRuns(folder, lab, findings).check(drawn, progress);
        }
        return findings.all();
    }

    /// Runs the checks that play no solution. They take a fraction of a second.
    public static List<Finding> checkWithoutPlaying(LabFolder folder, Lab lab) {
        Findings findings = new Findings(folder);
        if (!checkDefinition(folder, lab, SEEDS, findings).isEmpty()) {
            new LabLintRuns(folder, lab, findings).readSolutions();
        }
        return findings.all();
    }

    /// Returns the seeds to play; none if one of them has no variant or an invalid setup.
    private static List<Long> checkDefinition(LabFolder folder, Lab lab, int seeds, Findings findings) {
        LabLintTexts.check(folder, lab, findings);
        LabLintSteps.check(lab, findings);
        LabLintSituations.check(folder, lab, findings);
        List<Long> all = LongStream.rangeClosed(1, seeds).boxed().toList();
        List<Long> drawn = all.stream().filter(lab.variants()::canDraw).toList();
        if (drawn.size() < all.size()) {
            findings.add(
                    "L041",
                    "lab.yaml",
                    0,
                    "",
                    "No combination of parameter values satisfies the lab's 'require' conditions.",
                    "Check for conditions that contradict each other.");
            return List.of();
        }
        for (long seed : drawn) {
            lab.blueprintWarnings(lab.variant(seed)).forEach(warning -> findings.add("W022", warning));
            List<Problem> invalidSetup = SetupPlayer.validate(Play.of(lab, seed, Mode.ASSISTED));
            if (!invalidSetup.isEmpty()) {
                invalidSetup.forEach(problem -> findings.add("L026", problem));
                return List.of();
            }
        }
        LabLintShown.check(folder, lab, drawn.getFirst(), findings);
        LabLintNames.check(folder, lab, drawn, findings);
        return drawn;
    }

    /// The solutions of a lab, those that can be read.
    static List<LabSolution> solutions(LabFolder folder, Lab lab, Findings findings) {
        List<LabSolution> read = new ArrayList<>();
        for (String name : folder.list(LabSolution.FOLDER)) {
            if (name.endsWith(".yaml")) {
                try {
                    read.add(LabSolution.read(folder, name, lab));
                } catch (ProblemException unreadable) {
                    findings.unreadable(unreadable);
                }
            }
        }
        return read;
    }
}
