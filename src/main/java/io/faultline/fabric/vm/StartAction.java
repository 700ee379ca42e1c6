package io.faultline.fabric.vm;

/// What a VM that is not clustered does when its host starts (`AutomaticStartAction`).
public enum StartAction {
    NOTHING("Nothing"),
    START_IF_RUNNING("StartIfRunning"),
    START("Start");

    private final String label;

    StartAction(String label) {
        this.label = label;
    }

    /// Returns the name that PowerShell uses.
    @Override
    public String toString() {
        return label;
    }
}
