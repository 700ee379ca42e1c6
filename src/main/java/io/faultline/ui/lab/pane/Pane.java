package io.faultline.ui.lab.pane;

/// A part of the bench that shows what is. It is called under the session's lock, with every view that arrives.
public interface Pane {
    void show(Glance glance);

    /// Only time has passed since the last glance, and what flows has flowed. Most panes show neither.
    default void pass(Glance later) {}

    /// The same, except that the console has new entries. A pane that reads those must override this.
    default void showConsole(Glance later) {
        pass(later);
    }
}
