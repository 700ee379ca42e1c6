package io.faultline.planning.whatif.cpu;

import io.faultline.fabric.CpuVendor;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.whatif.cpu.ProcessorMatrix.Outcome;
import java.util.ArrayList;
import java.util.List;

/// What to do about a matrix.
///
/// @param hint when a step can be skipped; may be empty
public record ProcessorActions(List<Step> steps, String hint) {

    /// One step and its commands, which are empty if it has none.
    public record Step(String text, String powerShell) {}

    private static final String ENABLE = """
            # A restart from within the guest is not enough.
            $vm = Get-VM -Name 'VM01' -ComputerName 'HV01'
            Stop-VM -VM $vm
            Set-VMProcessor -VM $vm -CompatibilityForMigrationEnabled $%s
            Start-VM -VM $vm""";

    private static final String LIST_MODES = """
            # Lists the setting of every VM.
            Get-VM -ComputerName 'HV01', 'HV02' | Get-VMProcessor | Select-Object VMName, CompatibilityForMigrationEnabled""";

    private static final String COMPARE = """
            # Lists what would prevent the move.
            (Compare-VM -Name 'VM01' -ComputerName 'HV01' -DestinationHost 'HV02').Incompatibilities""";

    private static final String MOVE_WHILE_OFF = """
            # Remove its cluster role first, if any. A remote move needs Kerberos constrained delegation.
            Stop-VM -Name 'VM01' -ComputerName 'HV01'
            Move-VM -Name 'VM01' -ComputerName 'HV01' -DestinationHost 'HV02' -IncludeStorage -DestinationStoragePath 'D:\\VMs\\VM01'
            Start-VM -Name 'VM01' -ComputerName 'HV02'""";

    static ProcessorActions of(ProcessorCase entered, ProcessorMatrix matrix, List<ModeCost> costs) {
        if (matrix.has(Outcome.UNKNOWN)) {
            return new ProcessorActions(List.of(), "None, because no rule decided the directions.");
        }
        if (!entered.processorsEntered()) {
            return new ProcessorActions(List.of(), "Enter the processors of your hosts to see the steps.");
        }
        List<Step> steps = new ArrayList<>();
        List<CpuVendor> needMode = matrix.vendorsThatNeedMode();
        boolean severalVendors = entered.vendors().size() > 1 && matrix.has(Outcome.SHUT_DOWN);
        if (severalVendors && entered.clustered()) {
            steps.add(new Step("Put the " + entered.vendors().getLast() + " hosts in their own cluster.", ""));
        }
        if (severalVendors && (needMode.isEmpty() || !entered.clustered())) {
            steps.add(new Step("To change the vendor, shut down the VM, move it and start it.", MOVE_WHILE_OFF));
        }
        String hint = "";
        if (!needMode.isEmpty() && !entered.modeEnabled()) {
            steps.add(enable(severalVendors && needMode.size() == 1 ? needMode : List.of(), costs));
            hint = retirement(matrix, needMode, steps.size());
        } else if (!needMode.isEmpty()) {
            steps.add(new Step("Keep the mode on for every VM. New VMs have it off.", LIST_MODES));
        } else if (entered.modeEnabled() && costs.stream().anyMatch(cost -> cost.kind() == ModeCost.Kind.MINIMUM)) {
            steps.add(new Step(
                    "Turn the mode off at the next shutdown: it gains nothing here.", ENABLE.formatted(false)));
        }
        if (!severalVendors && (needMode.isEmpty() || entered.modeEnabled())) {
            steps.add(new Step(
                    "Keep BIOS settings, microcode and Windows updates equal, or a migration can still fail.",
                    COMPARE));
        }
        return new ProcessorActions(List.copyOf(steps), hint);
    }

    /// @param only the vendor whose hosts need the mode; empty if all do
    private static Step enable(List<CpuVendor> only, List<ModeCost> costs) {
        boolean dynamic = costs.stream().allMatch(cost -> cost.kind() == ModeCost.Kind.DYNAMIC);
        return new Step(
                "Enable " + (dynamic ? "dynamic " : "") + "processor compatibility mode on "
                        + (only.isEmpty() ? "every VM." : "the VMs of the " + only.getFirst() + " hosts."),
                ENABLE.formatted(dynamic ? "true -CompatibilityForMigrationMode CommonClusterFeatureSet" : "true"));
    }

    private static String retirement(ProcessorMatrix matrix, List<CpuVendor> needMode, int step) {
        if (needMode.stream().anyMatch(vendor -> matrix.newest(vendor).isEmpty())) {
            return "";
        }
        List<String> older = matrix.processors().stream()
                .filter(each -> needMode.contains(each.vendor())
                        && !matrix.newest(each.vendor()).contains(each))
                .map(HostProcessor::label)
                .toList();
        return "Retiring the " + (older.size() > 2 ? "older" : Phrases.list(older)) + " hosts? "
                + (step > 1 ? "Skip step " + step + "." : "Skip this: VMs move to the newer hosts without the mode.");
    }
}
