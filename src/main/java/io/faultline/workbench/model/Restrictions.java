package io.faultline.workbench.model;

import io.faultline.lab.incident.IncidentSeries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What exams currently keep from one person, each with the reason to show.
///
/// @param withheldLabs the labs that may not be practiced, by their [#groupOf]
/// @param reviewable finished attempts at withheld labs that may be viewed, because the graded work is submitted
/// @param openExams the exams that the person is sitting
public record Restrictions(
        Map<String, String> withheldLabs,
        Set<AttemptId> reviewable,
        List<OpenExam> openExams,
        Optional<String> advisor,
        Optional<String> sandbox) {

    /// The group of all incident series. It is not a valid lab ID.
    public static final String INCIDENTS = "*incidents";

    public static final Restrictions NONE =
            new Restrictions(Map.of(), Set.of(), List.of(), Optional.empty(), Optional.empty());

    public Restrictions {
        withheldLabs = Map.copyOf(withheldLabs);
        reviewable = Set.copyOf(reviewable);
        openExams = List.copyOf(openExams);
    }

    /// Returns the same key for labs that are closed together: the lab's ID, or [#INCIDENTS]. Incident series share
    /// their causes, so each would give the others away.
    public static String groupOf(String lab) {
        return IncidentSeries.ofId(lab).isPresent() ? INCIDENTS : lab;
    }

    public static boolean closeTogether(String lab, String other) {
        return groupOf(lab).equals(groupOf(other));
    }

    /// Returns why a lab or sandbox cannot be used for practice, if so.
    public Optional<String> ofPractice(Task task) {
        return task instanceof Task.OfLab(var lab)
                ? Optional.ofNullable(withheldLabs.get(groupOf(lab))).or(() -> duringExam(lab))
                : sandbox;
    }

    /// Returns why an open exam closes the results of a lab, and new attempts at it, if so.
    public Optional<String> duringExam(String lab) {
        return openExams.stream().flatMap(exam -> exam.closes(lab).stream()).findFirst();
    }

    /// Returns why the next part of a final exam cannot be started, if so. Its submitted parts are no reason.
    public Optional<String> ofNextPart(String lab) {
        return openExams.stream()
                .filter(exam -> !exam.betweenParts())
                .flatMap(exam -> exam.closes(lab).stream())
                .findFirst();
    }

    /// Returns why a closed-book exam closes the simulation notes, the glossary and the rule catalog, if so.
    public Optional<String> references() {
        return openExams.stream()
                .filter(OpenExam::closesOtherLabs)
                .findFirst()
                .map(exam -> "The simulation notes, the glossary and the rule catalog are closed " + exam.until());
    }

    /// Returns why the person cannot see one of their attempts, if so. Open exams never close each other.
    public Optional<String> ofAttempt(Opening attempt, boolean assigned) {
        if (openExams.stream().anyMatch(exam -> exam.attempt().equals(attempt.id()) && !exam.closesOwnResult())) {
            return Optional.empty();
        }
        if (attempt.task() instanceof Task.OfLab(var lab)) {
            boolean exempt = assigned || reviewable.contains(attempt.id());
            return duringExam(lab).or(() -> exempt ? Optional.empty() : ofPractice(attempt.task()));
        }
        return sandbox;
    }
}
