package io.faultline.workbench.model;

import io.faultline.lab.Mode;
import java.util.Map;
import java.util.Optional;

/// What exams currently keep from one person, each with the reason to show.
///
/// @param withheldLabs the labs that may not be practiced, by ID
/// @param examLabs the withheld labs of the exams that the person is sitting, by ID
public record Restrictions(
        Map<String, String> withheldLabs,
        Map<String, String> examLabs,
        Optional<String> advisor,
        Optional<String> sandbox) {

    public static final Restrictions NONE = new Restrictions(Map.of(), Map.of(), Optional.empty(), Optional.empty());

    public Restrictions {
        withheldLabs = Map.copyOf(withheldLabs);
        examLabs = Map.copyOf(examLabs);
    }

    /// Returns why a lab or sandbox cannot be used for practice, if so.
    public Optional<String> ofPractice(Task task) {
        return task instanceof Task.OfLab(var lab) ? Optional.ofNullable(withheldLabs.get(lab)) : sandbox;
    }

    /// Returns why an assignment cannot be opened, if so: in any other mode, it would help with the running exam.
    public Optional<String> ofAssignment(Task task, Mode mode) {
        return mode != Mode.EXAM && task instanceof Task.OfLab(var lab)
                ? Optional.ofNullable(examLabs.get(lab))
                : Optional.empty();
    }
}
