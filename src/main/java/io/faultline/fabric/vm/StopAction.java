package io.faultline.fabric.vm;

/// What a VM that is not clustered does when its host shuts down (`AutomaticStopAction`).
public enum StopAction {
    TURN_OFF("TurnOff"),
    SAVE("Save"),
    SHUT_DOWN("ShutDown");

    private final String label;

    StopAction(String label) {
        this.label = label;
    }

    /// Returns the name that PowerShell uses.
    @Override
    public String toString() {
        return label;
    }
}
