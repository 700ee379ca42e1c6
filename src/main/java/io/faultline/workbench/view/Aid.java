package io.faultline.workbench.view;

/// Something that a viewer may be given. Whatever is not allowed is hidden.
public enum Aid {
    /// The state and the points of each check.
    POINTS,
    /// What each check has observed, and why it matters.
    FEEDBACK,
    /// The correct answers to graded questions.
    ANSWERS,
    /// Everything that is withheld while the learner works, including the debrief of an incident.
    FULL_RESULTS,
    /// The page with the map, even if the map itself is withheld for now.
    MAP_PAGE,
    /// The map, the timeline, the cards and announcements of events.
    MAP,
    /// Countdowns, advice in dialogs and definitions of terms.
    SIMULATOR_HELP,
    /// Simulation notes, and the commands of menu entries.
    EXPLANATIONS,
    /// The outcome of an action before it is run. The view withdraws this while a prediction is open.
    FORECASTS,
    /// The causes of events, in the present.
    CAUSES,
    /// The causes of events, in the history.
    PAST_CAUSES,
    /// The advisor's status of the running cluster.
    ADVICE,
    /// More than Windows would show, such as wizards and the seed.
    BEYOND_WINDOWS
}
