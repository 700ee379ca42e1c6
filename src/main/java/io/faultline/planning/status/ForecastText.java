package io.faultline.planning.status;

import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.simulation.FailureForecast;
import io.faultline.units.Plural;
import java.util.List;

/// Words a simulated failure.
public final class ForecastText {
    private static final int MOST_NAMES = 3;

    private ForecastText() {}

    /// Returns one sentence, such as `If HV01 fails, SQL01 stays off: its cluster has lost quorum.`
    public static String describe(FailureForecast forecast) {
        if (!forecast.obstacle().isEmpty()) {
            return forecast.obstacle();
        }
        return "If " + forecast.failure().describe() + ", " + outcome(forecast);
    }

    /// Returns `52 VMs stay off`.
    static String stayOff(int vms) {
        return Plural.grouped(vms, "VM") + (vms == 1 ? " stays off" : " stay off");
    }

    private static String outcome(FailureForecast forecast) {
        List<SimulatedMiss> offline = forecast.offline();
        if (!offline.isEmpty()) {
            return names(offline) + (offline.size() == 1 ? " stays off" : " stay off") + reason(offline);
        }
        List<FailureForecast.InterruptedVm> stopped = forecast.interruptions();
        if (stopped.isEmpty()) {
            return "no VM is interrupted.";
        }
        return (stopped.size() == 1
                        ? stopped.getFirst().name() + " returns"
                        : Plural.grouped(stopped.size(), "VM") + " return")
                + " within " + VerdictText.measured(forecast.recoveryTime())
                + (forecast.failover().isPresent() ? " after a manual failover" : "")
                + (forecast.dataLoss().isZero()
                        ? "."
                        : ", and up to " + VerdictText.measured(forecast.dataLoss()) + " of data is lost.");
    }

    private static String names(List<SimulatedMiss> vms) {
        return vms.size() <= MOST_NAMES
                ? Phrases.list(vms.stream().map(SimulatedMiss::vm).toList())
                : vms.getFirst().vm() + " and " + Plural.grouped(vms.size() - 1, "other VM");
    }

    /// Returns the reason of all VMs if it is the same, and otherwise that of the first.
    private static String reason(List<SimulatedMiss> vms) {
        SimulatedMiss first = vms.getFirst();
        String own = Phrases.lowerFirst(first.explanation());
        if (vms.size() == 1) {
            return ": " + own;
        }
        boolean same = vms.stream().allMatch(vm -> vm.explanation().equals(first.explanation()));
        return switch (same ? first.cause() : MissCause.NOT_RESTARTED) {
            case STORAGE_LOST -> ": their disks are unavailable.";
            case QUORUM_LOST -> ": the cluster loses quorum.";
            case NO_AUTO_START -> ": their priority is No Auto Start.";
            case NOT_CLUSTERED -> ": they are not clustered roles.";
            case NO_NODE_LEFT -> ": no other node or replica is left.";
            default -> "; for " + first.vm() + ", " + own;
        };
    }
}
