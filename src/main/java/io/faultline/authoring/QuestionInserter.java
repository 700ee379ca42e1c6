package io.faultline.authoring;

import io.faultline.authoring.LabOutline.StepEntry;
import io.faultline.lab.Mode;
import io.faultline.rehearsal.exercise.ExerciseException;
import io.faultline.rehearsal.exercise.ExerciseQuestion;
import io.faultline.rehearsal.exercise.QuestionYaml;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/// Adds a question to the files of a draft. It edits their text, so comments and formatting are kept.
final class QuestionInserter {

    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,3}[ \\t]+(.{1,200})");
    private static final Pattern TASK_NUMBER = Pattern.compile("(?m)^ {0,8}(\\d{1,2})[.)] +::task\\[");

    /// A late prediction earns half its points, so it needs two.
    private static final int MIN_REDUCED_POINTS = 2;

    private final Map<String, String> files;
    private final String definition;
    private final List<StepEntry> steps;
    private final MappingNode document;
    private final SequenceNode checks;

    /// Reads a draft.
    ///
    /// @throws AuthoringException if its steps or checks cannot be read
    QuestionInserter(Map<String, String> files) {
        this.files = Map.copyOf(files);
        definition = Yaml.normalize(files.getOrDefault(DraftLimits.DEFINITION, ""));
        steps = read(root -> {
            root.required("checks")
                    .list()
                    .forEach(check -> check.required("points").number(0, 1_000));
            return root.required("steps").list().stream().map(this::readStep).toList();
        });
        // Reading the steps has also verified the size of the file and the structure of its checks.
        document = (MappingNode) new org.yaml.snakeyaml.Yaml().compose(new StringReader(definition));
        checks = (SequenceNode) find(document, "checks").orElseThrow();
        if (steps.isEmpty() || checks.getValue().isEmpty()) {
            throw new AuthoringException("Add a step and a check to lab.yaml first.");
        }
    }

    private <T> T read(Function<YamlNode, T> reader) {
        try {
            return Yaml.read(DraftLimits.DEFINITION, definition, reader);
        } catch (ProblemException invalid) {
            Problem first = invalid.problems().getFirst();
            throw new AuthoringException("Fix line " + first.line() + " of lab.yaml first. " + first.message());
        }
    }

    private StepEntry readStep(YamlNode step) {
        String id = step.required("id").text();
        String path = DraftLimits.normalize(step.required("text").text());
        Matcher heading = HEADING.matcher(files.getOrDefault(path, ""));
        return new StepEntry(id, heading.find() ? heading.group(1).strip() : id, path);
    }

    LabOutline outline() {
        return new LabOutline(
                steps,
                checks.getValue().stream().mapToInt(QuestionInserter::points).sum(),
                reducibleChecks().stream()
                        .mapToInt(QuestionInserter::sparePoints)
                        .sum(),
                modes().contains(Mode.EXAM),
                find(document, "params").isPresent()
                        || find(document, "scenarios").isPresent());
    }

    /// Returns the changed files: `lab.yaml` with the check, and the step's text with its task.
    Map<String, String> insert(ExerciseQuestion question, QuestionPlacement placement) {
        String stepId = placement.step();
        StepEntry step = steps.stream()
                .filter(one -> one.id().equals(stepId))
                .findFirst()
                .orElseThrow(() -> new AuthoringException("The step “" + stepId + "” was renamed or deleted."));
        String text = files.get(step.path());
        if (text == null || step.path().equals(DraftLimits.DEFINITION)) {
            throw new AuthoringException("The step needs a text file first. It refers to “" + step.path() + "”.");
        }
        String id = unusedId();
        List<TextEdit> edits = new ArrayList<>(placement.keepTotal() ? reducePoints(question.points()) : List.of());
        if (placement.removeExam() && modes().contains(Mode.EXAM)) {
            edits.add(removeExamMode());
        }
        try {
            edits.add(insertion(stepId, QuestionYaml.check(question, id, stepId)));
        } catch (ExerciseException invalid) {
            throw new AuthoringException(String.valueOf(invalid.getMessage()));
        }
        var changed = new StringBuilder(definition);
        edits.sort(Comparator.comparingInt(TextEdit::from).reversed());
        edits.forEach(edit -> changed.replace(edit.from(), edit.to(), edit.text()));
        return Map.of(DraftLimits.DEFINITION, changed.toString(), step.path(), appendTask(text, id));
    }

    private record TextEdit(int from, int to, String text) {}

    private List<Mode> modes() {
        return read(root -> root.optional("modes")
                .map(list ->
                        list.list().stream().map(mode -> mode.oneOf(Mode.class)).toList())
                .orElse(List.of(Mode.values())));
    }

    private TextEdit removeExamMode() {
        String others = modes().stream()
                .filter(mode -> mode != Mode.EXAM)
                .map(mode -> mode.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
        String entry = "modes: [" + (others.isEmpty() ? "challenge" : others) + "]";
        Optional<NodeTuple> existing = findEntry(document, "modes");
        var key = existing.or(() -> findEntry(document, "steps"))
                .orElseThrow()
                .getKeyNode()
                .getStartMark();
        int from = offset(key.getIndex());
        return existing.isPresent()
                ? new TextEdit(from, endOf(existing.get().getValueNode()), entry)
                : new TextEdit(from, from, entry + (isFlow(document) ? ", " : "\n" + " ".repeat(key.getColumn())));
    }

    private String unusedId() {
        int number = 1;
        while (definition.contains("question-" + number)) {
            number++;
        }
        return "question-" + number;
    }

    private static String appendTask(String text, String id) {
        String number = TASK_NUMBER
                .matcher(text)
                .results()
                .reduce((_, last) -> last)
                .map(last -> (Integer.parseInt(last.group(1)) + 1) + ". ")
                .orElse("");
        return text.stripTrailing() + "\n\n" + number + QuestionYaml.task(id) + "\n";
    }

    /// Places the check after the last one of its step.
    private TextEdit insertion(String step, String check) {
        Node previous = checks.getValue().reversed().stream()
                .filter(one -> scalar(one, "step").equals(step))
                .findFirst()
                .orElse(checks.getValue().getLast());
        requireNoAnchor(checks);
        int end = endOf(previous);
        if (isFlow(checks)) {
            return new TextEdit(end, end, ", " + check);
        }
        // A block scalar ends after its line break, and any other value before it.
        int lineEnd = (definition + "\n").indexOf('\n', end - 1);
        int firstLine =
                definition.lastIndexOf('\n', offset(checks.getStartMark().getIndex()) - 1) + 1;
        String indent = " ".repeat(definition.indexOf('-', firstLine) - firstLine);
        return new TextEdit(lineEnd, lineEnd, "\n" + indent + "- " + check);
    }

    /// Returns the end of a node's last value. The end mark of a block would include the comments that
    /// follow it.
    private int endOf(Node node) {
        requireNoAnchor(node);
        if (node instanceof MappingNode map && !isFlow(map)) {
            return endOf(map.getValue().getLast().getValueNode());
        }
        if (node instanceof SequenceNode list && !isFlow(list)) {
            return endOf(list.getValue().getLast());
        }
        return offset(node.getEndMark().getIndex());
    }

    /// An alias has the position of its anchor, so nothing can be placed relative to it.
    private static void requireNoAnchor(Node node) {
        if (node.getAnchor() != null) {
            throw new AuthoringException("The lab uses the YAML anchor “" + node.getAnchor()
                    + "”. Write out its value, or add the question to lab.yaml yourself.");
        }
    }

    /// Takes points from the other checks, in proportion to what each can spare.
    private List<TextEdit> reducePoints(int needed) {
        int available = outline().reduciblePoints();
        if (needed > available) {
            throw new AuthoringException("The other checks can give up at most " + available
                    + " points. Give the question fewer points, or let the total grow.");
        }
        List<TextEdit> edits = new ArrayList<>();
        int remaining = needed;
        for (Node check : reducibleChecks()) {
            int taken = (int) Math.round((double) remaining * sparePoints(check) / available);
            remaining -= taken;
            available -= sparePoints(check);
            Node value = find(check, "points").orElseThrow();
            edits.add(new TextEdit(
                    offset(value.getStartMark().getIndex()), endOf(value), String.valueOf(points(check) - taken)));
        }
        return edits;
    }

    /// Leaves out checks whose rubric or tests must add up to their points, and values that an anchor shares.
    private List<Node> reducibleChecks() {
        return checks.getValue().stream()
                .filter(check -> find(check, "rubric").isEmpty() && !hasTestPoints(check) && sparePoints(check) > 0)
                .filter(check -> check.getAnchor() == null
                        && find(check, "points").orElseThrow().getAnchor() == null)
                .toList();
    }

    private static boolean hasTestPoints(Node check) {
        return find(check, "acceptance").orElse(null) instanceof SequenceNode tests
                && tests.getValue().stream()
                        .anyMatch(test -> find(test, "points").isPresent());
    }

    private int offset(int codePoints) {
        return definition.offsetByCodePoints(0, codePoints);
    }

    private static boolean isFlow(CollectionNode<?> node) {
        return node.getFlowStyle() == DumperOptions.FlowStyle.FLOW;
    }

    private static int sparePoints(Node check) {
        return points(check) - MIN_REDUCED_POINTS;
    }

    private static int points(Node check) {
        return Integer.parseInt(scalar(check, "points").strip());
    }

    private static String scalar(Node map, String key) {
        return find(map, key).orElse(null) instanceof ScalarNode value ? value.getValue() : "";
    }

    private static Optional<Node> find(Node map, String key) {
        return findEntry(map, key).map(NodeTuple::getValueNode);
    }

    private static Optional<NodeTuple> findEntry(Node map, String key) {
        return ((MappingNode) map)
                .getValue().stream()
                        .filter(entry -> entry.getKeyNode() instanceof ScalarNode name
                                && name.getValue().equals(key))
                        .findFirst();
    }
}
