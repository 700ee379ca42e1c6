package io.faultline.ui.workshop;

import io.faultline.workshop.Workshop;
import io.faultline.workshop.WorkshopInputs;
import io.faultline.workshop.analysis.WorkshopDesigns;

/// A part of a workshop page that follows changes. It redraws only what has changed, so typed text and focus stay.
public interface LivePart {

    /// Is called after every change to the workshop.
    default void show(Workshop workshop) {}

    /// Is called once for each revision.
    default void show(WorkshopInputs inputs) {}

    /// Is called once for each revision, when its designs are calculated.
    default void show(WorkshopDesigns designs) {}
}
