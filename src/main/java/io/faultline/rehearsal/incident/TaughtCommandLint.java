package io.faultline.rehearsal.incident;

import io.faultline.console.outline.CommandOutline;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.incident.IncidentCause;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.lab.reader.LabFolder;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.lab.reader.TaughtCommand;
import io.faultline.rehearsal.Finding;
import io.faultline.source.Problem;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds what a learner has to do without a given command, and no text of the course has shown before (W032).
@NullMarked
final class TaughtCommandLint {
    private static final String REFERENCE = "solutions/golden.yaml";

    private final LabLibrary library;
    private final Map<String, IncidentCause> causes;
    private final Set<String> taught = new HashSet<>();
    private final List<Finding> findings = new ArrayList<>();

    TaughtCommandLint(LabLibrary library, Map<String, IncidentCause> causes) {
        this.library = library;
        this.causes = causes;
    }

    List<Finding> check() {
        for (CourseUnit unit : library.course().units()) {
            unit.lab().map(library::lab).ifPresent(lab -> checkLab(unit, lab));
            for (String id : unit.causes()) {
                IncidentCause cause = causes.get(id);
                if (cause != null) {
                    require(unit, "The repair of the cause '" + id + "'", repairOf(cause));
                }
            }
        }
        return findings;
    }

    private void checkLab(CourseUnit unit, Lab lab) {
        if (lab.steps().stream().map(Step::commands).allMatch(List::isEmpty)) {
            require(unit, "The reference solution of '" + lab.id() + "'", referenceOf(library.folder(lab.id())));
        }
        for (TextBlock block : TaughtCommand.blocksOf(lab)) {
            if (block instanceof TextBlock.Run run && run.isLeftToLearner()) {
                require(unit, "A task of '" + lab.id() + "' without a given command", Stream.of(run.line()));
            }
            TaughtCommand.shownIn(block)
                    .forEach(line -> taught.addAll(CommandOutline.of(line).operations()));
        }
    }

    private static Stream<String> repairOf(IncidentCause cause) {
        var draw = new IncidentDraw(cause.symptom(), cause.targets().getFirst(), List.of(cause), 1);
        return IncidentDraw.commands(draw.solution()).stream();
    }

    private static Stream<String> referenceOf(LabFolder folder) {
        return folder.read(REFERENCE).stream()
                .map(text -> Yaml.read(folder.named(REFERENCE), text))
                .flatMap(root -> (root.isMap() ? root.required("script") : root).list().stream())
                .filter(YamlNode::isText)
                .map(line -> line.text().replaceAll("\\{\\{.*?}}", "x"));
    }

    private void require(CourseUnit unit, String subject, Stream<String> commands) {
        commands.flatMap(command -> CommandOutline.of(command).operations().stream())
                .distinct()
                .filter(operation -> !taught.contains(operation))
                .map(operation -> operation.startsWith(".") ? "setting " + operation.substring(1) : operation)
                .forEach(operation -> findings.add(new Finding(
                        "W032",
                        Problem.at(
                                        library.catalogSource().file(),
                                        unit.line(),
                                        unit.id(),
                                        subject + " needs " + operation + ", which the course has not shown by then.")
                                .maybe("Show a command with it in the lab of this or an earlier unit."))));
    }
}
