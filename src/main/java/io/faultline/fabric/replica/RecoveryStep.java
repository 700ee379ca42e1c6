package io.faultline.fabric.replica;

import io.faultline.fabric.VmId;
import java.util.ArrayList;
import java.util.List;

/// One thing after the other that a recovery plan does.
///
/// @param group  0 for what concerns all groups
/// @param vms    by the older one of their two sides
/// @param action what else is done
public record RecoveryStep(Kind kind, int group, List<VmId> vms, RecoveryAction action) {
    public enum Kind {
        SHUT_DOWN("Shut down"),
        FAIL_OVER("Fail over"),
        MANUAL("Manual action"),
        SCRIPT("Script"),
        START("Start"),
        /// The group after it waits for its guests.
        ANSWER("Answer");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }

    private static final RecoveryAction NONE = new RecoveryAction("", "");

    public RecoveryStep {
        vms = List.copyOf(vms);
    }

    /// All that a plan does, in order (`14_site_recovery/order`).
    public static List<RecoveryStep> of(RecoveryPlan plan, RecoveryKind kind) {
        List<VmId> all = plan.vms().toList();
        List<RecoveryStep> steps = new ArrayList<>();
        if (kind != RecoveryKind.TEST) {
            steps.add(new RecoveryStep(Kind.SHUT_DOWN, 0, all, NONE));
        }
        steps.add(new RecoveryStep(Kind.FAIL_OVER, 0, all, NONE));
        for (int i = 0; i < plan.groups().size(); i++) {
            RecoveryGroup group = plan.groups().get(i);
            int number = i + 1;
            group.before().forEach(action -> steps.add(of(action, number)));
            if (!group.vms().isEmpty()) {
                steps.add(new RecoveryStep(Kind.START, number, group.vms(), NONE));
                steps.add(new RecoveryStep(Kind.ANSWER, number, group.vms(), NONE));
            }
            group.after().forEach(action -> steps.add(of(action, number)));
        }
        return steps;
    }

    private static RecoveryStep of(RecoveryAction action, int group) {
        return new RecoveryStep(action.isManual() ? Kind.MANUAL : Kind.SCRIPT, group, List.of(), action);
    }

    /// "Start group 2", "Switch the name over".
    @Override
    public String toString() {
        return switch (kind) {
            case SHUT_DOWN, FAIL_OVER -> kind.toString();
            case MANUAL, SCRIPT -> action.name();
            case START -> "Start group " + group;
            case ANSWER -> "Group " + group + " answers";
        };
    }

    /// Rewords a step name or a reason for waiting. Events contain these texts, so the originals cannot change.
    public static String forDisplay(Object stored) {
        return stored.toString()
                .replaceFirst("^Group (\\d+) answers$", "Wait for group $1 to come online")
                .replaceFirst("did not answer$", "did not come online")
                .replaceFirst("could not be shut down and sent$", "could not be shut down and replicated");
    }
}
