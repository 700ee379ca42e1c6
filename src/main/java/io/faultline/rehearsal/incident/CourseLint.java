package io.faultline.rehearsal.incident;

import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.incident.IncidentCatalog;
import io.faultline.lab.incident.IncidentCause;
import io.faultline.lab.reader.DiagnosticCommands;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Finding;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Validates that each unit needs only commands that the course has taught by then. Nothing is played.
public final class CourseLint {
    /// What was found.
    ///
    /// @param firstRun for each cmdlet that an incident needs, the unit whose lab runs it first
    public record Report(List<Finding> findings, List<Finding> warnings, SortedMap<String, CourseUnit> firstRun) {}

    private final LabLibrary library;
    private final Map<String, IncidentCause> causes;
    private final Map<String, CourseUnit> firstRun = new HashMap<>();
    private final SortedMap<String, CourseUnit> needed = new TreeMap<>();
    private final List<Finding> findings = new ArrayList<>();

    private CourseLint(LabLibrary library) {
        this.library = library;
        this.causes = library.incidents().findCatalog().map(IncidentCatalog::causes).orElse(List.of()).stream()
                .collect(Collectors.toMap(IncidentCause::id, cause -> cause));
    }

    public static Report check(LabLibrary library) {
        try {
            return new CourseLint(library).checkUnits();
        } catch (ProblemException invalid) {
            return new Report(IncidentLint.unreadable(invalid).toList(), List.of(), new TreeMap<>());
        }
    }

    private Report checkUnits() {
        for (CourseUnit unit : library.course().units()) {
            unit.lab()
                    .map(library::lab)
                    .map(DiagnosticCommands::runIn)
                    .ifPresent(cmdlets -> cmdlets.forEach(cmdlet -> firstRun.putIfAbsent(cmdlet, unit)));
        }
        YamlNode catalog = library.catalogSource();
        for (CourseUnit unit : library.course().units()) {
            catalog.optional("units").map(YamlNode::list).orElse(List.of()).stream()
                    .filter(node -> node.required("id").text().equals(unit.id()))
                    .flatMap(node -> node.optional("causes").stream())
                    .forEach(listed -> checkIncident(unit, listed));
        }
        return new Report(List.copyOf(findings), new TaughtCommandLint(library, causes).check(), needed);
    }

    private void checkIncident(CourseUnit unit, YamlNode listed) {
        if (unit.causes().size() == 1) {
            report(
                    "L111",
                    listed.list().getFirst(),
                    "The unit '" + unit.id() + "' has only one cause, so its incident is always the same.",
                    "Add another cause that the course has taught by then, or remove 'causes'.");
        }
        unit.incidentId()
                .filter(library.ids()::contains)
                .ifPresent(id -> findings.add(new Finding(
                        "L113",
                        Problem.at(listed.file(), unit.line(), id, "A lab has the ID of this unit's incident.")
                                .maybe("Change the ID of the unit."))));
        for (YamlNode name : listed.list()) {
            IncidentCause cause = causes.get(name.text());
            if (cause == null) {
                Problem unknown = Problem.unknown(name.file(), name.line(), "The cause", name.text(), causes.keySet());
                findings.add(new Finding(
                        "L110",
                        causes.isEmpty()
                                ? unknown.maybe("Add it as incidents/causes/" + name.text() + ".yaml.")
                                : unknown));
            } else {
                DiagnosticCommands.neededFor(cause).forEach(cmdlet -> checkCommand(unit, name, cmdlet));
            }
        }
    }

    private void checkCommand(CourseUnit unit, YamlNode cause, String cmdlet) {
        Optional<CourseUnit> first = Optional.ofNullable(firstRun.get(cmdlet));
        if (first.isPresent() && first.get().number() <= unit.number()) {
            needed.put(cmdlet, first.get());
            return;
        }
        report(
                "L112",
                cause,
                "The cause '" + cause.text() + "' needs " + cmdlet + ", which no lab up to the unit '" + unit.id()
                        + "' runs.",
                first.map(later -> "Move the cause to the unit '" + later.id() + "', which runs it first")
                                .orElse("Choose another cause")
                        + ", or add a ::run line with it to the lab '"
                        + unit.lab().orElseThrow() + "'.");
    }

    private void report(String code, YamlNode at, String message, String suggestion) {
        findings.add(new Finding(code, new Problem(at.file(), at.line(), at.text(), message, suggestion)));
    }
}
