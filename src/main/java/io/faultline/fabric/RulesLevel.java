package io.faultline.fabric;

/// The behavior that content selects with `rules`. A level decides only which input the console accepts, which values
/// it prints, and the defaults for heartbeats and iSCSI sessions.
public enum RulesLevel {
    /// Also `rules` 1 to 4, no `rules`, and journals.
    V5(5),
    /// Refuses the forms that give another result on Windows.
    V6(6),
    /// Has the parameters, states, drive names, event texts and defaults that were recorded on Windows.
    V7(7);

    public static final RulesLevel CURRENT = V7;

    private final int number;

    RulesLevel(int number) {
        this.number = number;
    }

    public static RulesLevel of(long rules) {
        return rules <= V5.number ? V5 : rules == V6.number ? V6 : V7;
    }

    public int number() {
        return number;
    }

    public boolean isBefore(RulesLevel other) {
        return number < other.number;
    }
}
