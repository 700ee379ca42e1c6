package io.faultline.authoring;

import io.faultline.kernel.SimTime;
import io.faultline.lab.AuthoredLabIds;
import io.faultline.lab.Expression;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabFolder;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.lab.view.LabView;
import io.faultline.rehearsal.Finding;
import io.faultline.rehearsal.LabLint;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import io.faultline.workbench.model.StorableText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/// Checks the files of a draft. The server runs this only in a [LintWorker], because a draft can make it run
/// without end.
final class DraftLint {
    /// Any ID of the reserved form makes the reader treat the files as it will when they are published.
    private static final String ID = AuthoredLabIds.of(_ -> {});

    private static final int MAX_HOSTS = 128;
    private static final int MAX_VMS = 1_000;
    private static final int MAX_HTML_CHARACTERS = 4_000_000;
    private static final int MAX_FINDINGS = 200;
    private static final int MAX_TEXT_LENGTH = 600;

    private DraftLint() {}

    static LintReport run(CheckKind kind, Map<String, String> files, IntConsumer progress) {
        LabFolder folder = LabFolder.held(ID, new TreeMap<>(files));
        try {
            Lab lab = LabLibrary.authored(ID, 1, files);
            requireLimits(lab);
            List<Finding> quick = LabLint.checkWithoutPlaying(folder, lab);
            List<Finding> all = kind == CheckKind.FULL ? LabLint.check(folder, lab, LabLint.SEEDS, progress) : quick;
            var items = new ArrayList<>(checkId(files));
            all.forEach(finding -> items.add(item(finding.code(), finding.problem(), !quick.contains(finding))));
            boolean canStart =
                    all.stream().noneMatch(finding -> List.of("L041", "L026").contains(finding.code()));
            return report(items, canStart ? lab.modes() : List.of());
        } catch (ProblemException unreadable) {
            return report(
                    unreadable.problems().stream()
                            .map(problem -> item("L001", problem, false))
                            .toList(),
                    List.of());
        } catch (Expression.NotGradable invalid) {
            return report(List.of(item("L001", definitionProblem(invalid.what(), invalid.maybe()), false)), List.of());
        } catch (RuntimeException | StackOverflowError failure) {
            return LintReport.stopped(
                    shorten("The check stopped with an error: " + failure),
                    "Undo your last change, and look for very deeply nested text or extreme values.");
        }
    }

    private static void requireLimits(Lab lab) {
        long html = lab.steps().stream()
                .flatMap(step -> step.text().stream())
                .mapToLong(block -> block.toString().length())
                .sum();
        if (html > MAX_HTML_CHARACTERS) {
            throw ProblemException.of(definitionProblem(
                    "The texts are larger than 4 MB with their pictures.", "Use fewer or smaller pictures."));
        }
        var view = LabView.of(lab.blueprint().state(), SimTime.ZERO);
        if (view.hosts().size() > MAX_HOSTS || view.vms().size() > MAX_VMS) {
            throw ProblemException.of(definitionProblem(
                    "The blueprint has " + view.hosts().size() + " hosts and "
                            + view.vms().size() + " VMs.",
                    "Use at most " + MAX_HOSTS + " hosts and " + MAX_VMS + " VMs."));
        }
    }

    /// The server ignores `id`, but it names the folder in a download.
    private static List<LintReport.Item> checkId(Map<String, String> files) {
        String id = LabDefinition.find(files, "id").orElse("");
        if (id.equals(LabDefinition.folderName(files))) {
            return List.of();
        }
        int line = Yaml.read(DraftLimits.DEFINITION, files.getOrDefault(DraftLimits.DEFINITION, ""))
                .required("id")
                .line();
        var problem = new Problem(
                DraftLimits.DEFINITION,
                line,
                id,
                "The id cannot be used as a folder name.",
                "Use letters, digits and hyphens, such as drain-a-node.");
        return List.of(item("L001", problem, false));
    }

    private static Problem definitionProblem(String message, String suggestion) {
        return new Problem(DraftLimits.DEFINITION, 0, "", message, suggestion);
    }

    private static LintReport report(List<LintReport.Item> items, List<Mode> modes) {
        return new LintReport(
                items.stream()
                        .sorted(Comparator.comparing(item -> !item.blocksPublishing()))
                        .limit(MAX_FINDINGS)
                        .toList(),
                modes);
    }

    private static LintReport.Item item(String code, Problem problem, boolean played) {
        return new LintReport.Item(
                code,
                DraftLimits.normalize(shorten(problem.file())),
                problem.line(),
                shorten(problem.value()),
                shorten(problem.message()),
                shorten(problem.maybe()),
                played);
    }

    private static String shorten(String text) {
        return StorableText.clean(text.replace(ID + "/", ""), MAX_TEXT_LENGTH);
    }
}
