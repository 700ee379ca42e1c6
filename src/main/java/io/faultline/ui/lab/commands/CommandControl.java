package io.faultline.ui.lab.commands;

/// A command of the text that the learner can run or copy.
public interface CommandControl {
    /// Shows its state.
    ///
    /// @param given it was run, here or in the console
    /// @param held whether its step must be started first; a command that was run is held no more
    void show(boolean given, boolean held);

    /// Says where the output is, which the style sheet shows only where the console is on another tab.
    void showOutputNote(boolean latest);

    /// Returns whether it could be run now and has not been.
    boolean isDue();

    /// Sets whether Enter runs it.
    void next(boolean isNext);
}
