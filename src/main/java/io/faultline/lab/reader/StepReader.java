package io.faultline.lab.reader;

import io.faultline.lab.Advising;
import io.faultline.lab.ContentHash;
import io.faultline.lab.Situations;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.source.Problem;
import io.faultline.source.Problems;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Reads `steps:` and their texts.
final class StepReader {
    private final LabFolder folder;
    private final ContentHash hash;
    private final Marking marking;
    private final Problems texts;
    private final SequencedMap<String, YamlNode> nodes = new LinkedHashMap<>();
    private final Situations situations;

    StepReader(
            YamlNode list, LabFolder folder, ContentHash hash, Marking marking, Situations situations, Problems texts) {
        this.folder = folder;
        this.hash = hash;
        this.marking = marking;
        this.situations = situations;
        this.texts = texts;
        for (YamlNode node : list.list()) {
            YamlNode id = node.required("id");
            if (nodes.putIfAbsent(id.text(), node) != null) {
                id.report("The step '" + id.text() + "' is defined twice.", "Rename one of them.");
            }
        }
    }

    List<String> ids() {
        return List.copyOf(nodes.sequencedKeySet());
    }

    /// Whether a step is about one of the drawn situations.
    boolean isAboutSituation(String step) {
        YamlNode node = nodes.get(step);
        return node != null && !situations.isEmpty() && node.has("scenario");
    }

    /// What the texts of a step may show.
    Marking marking(String step) {
        return isAboutSituation(step) ? marking.and(Advising.VALUES) : marking;
    }

    /// @param ids of all checks
    List<Step> steps(List<String> ids) {
        List<Step> steps = new ArrayList<>();
        nodes.forEach((name, node) -> steps.add(step(name, node, ids)));
        return steps;
    }

    private Step step(String name, YamlNode node, List<String> checkIds) {
        node.onlyKeys("id", "text", "needs", "scenario", "countsFrom", "hideMap");
        YamlNode file = node.required("text");
        String text = folder.read(file.text()).orElse("");
        if (text.isEmpty() && folder.read(file.text()).isPresent()) {
            file.report(
                    "The text file '" + file.text() + "' is empty.", "Begin it with a heading, such as # Drain HV01.");
        } else if (text.isEmpty() && !file.text().isEmpty()) {
            List<String> there =
                    folder.list("text").stream().map(found -> "text/" + found).toList();
            String otherwise = there.isEmpty()
                    ? "Add the file, or correct the path."
                    : "Valid values: " + String.join(", ", there) + ".";
            file.report(
                    "The text file '" + file.text() + "' was not found.",
                    folder.adviseOnCase(file.text()).orElse(otherwise));
        }
        hash.add(file.text(), text);
        List<String> needs = new ArrayList<>();
        for (YamlNode need : node.optional("needs").map(YamlNode::list).orElse(List.of())) {
            if (!nodes.containsKey(need.text())) {
                need.reportUnknown("The step", nodes.keySet());
            }
            needs.add(need.text());
        }
        String title = LabText.title(text);
        String named = folder.named(file.text());
        if (title.isEmpty() && !text.isEmpty()) {
            texts.add(Problem.at(named, 1, "", "The text has no heading, so the step has no title.")
                    .maybe("Add a heading as the first line, such as '# Live migrate a VM'."));
        }
        Marking shown = marking(name);
        shown.check(named, 1, title);
        Pictures pictures = new Pictures(folder, hash);
        LabText.Content content = LabText.read(named, text, checkIds, shown, pictures, texts);
        if (!situations.isEmpty()) {
            content.blocks().forEach(block -> nothingRuns(named, text, block));
        }
        return new Step(
                name,
                title,
                file.text(),
                content.blocks(),
                content.examBlocks(),
                needs,
                node.optional("scenario").map(this::scenario).orElse(0),
                content.view(),
                false,
                node.optional("countsFrom").map(from -> earlierStep(from, name)),
                node.optional("hideMap").map(YamlNode::bool).orElse(false),
                false,
                List.of());
    }

    private String earlierStep(YamlNode from, String own) {
        List<String> earlier = ids().subList(0, ids().indexOf(own));
        if (!earlier.contains(from.text())) {
            from.reportUnknown("The earlier step", earlier);
        }
        return from.text();
    }

    private void nothingRuns(String file, String text, TextBlock block) {
        if (block instanceof TextBlock.Run(String line, var _, var _)) {
            int before = Math.max(0, text.indexOf(line));
            int at = 1
                    + (int) text.substring(0, before)
                            .chars()
                            .filter(c -> c == '\n')
                            .count();
            texts.add(Problem.at(
                            file,
                            at,
                            line,
                            "'" + line + "' cannot be run: a lab without an environment has no console.")
                    .maybe("Format it as code instead: `" + line + "`."));
        }
    }

    private int scenario(YamlNode node) {
        if (situations.isEmpty()) {
            node.report(
                    "This lab has no scenarios.",
                    "Replace 'blueprint' with 'scenarios', or remove 'scenario' from the step.");
            return 0;
        }
        return (int) node.number(1, situations.choose());
    }
}
