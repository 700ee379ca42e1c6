package io.faultline.planning.runbook;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.verdict.Phrases;
import java.util.List;
import java.util.Optional;

/// Recovery with Active Directory replication. All domain controllers are active, so none is failed over.
final class DomainControllerProcedure {

    private static final String TITLE = "Recovery after the loss of a domain controller";
    private static final String SURVIVOR = "A remaining domain controller";

    private DomainControllerProcedure() {}

    /// Returns whether this procedure replaces the general one for a tier and a technology.
    static boolean covers(VmGroup tier, Technology technology) {
        return tier.kind() == Workload.Kind.DOMAIN_CONTROLLER
                && technology == Technology.APPLICATION_AVAILABILITY
                && tier.technologies().containsValue(technology);
    }

    /// Returns the precondition of a test in an isolated network; empty without a domain.
    static String testPrecondition(RunbookContext context) {
        if (context.design().values().isNo(ScenarioField.DOMAIN)
                && context.tiers().stream().noneMatch(tier -> tier.kind() == Workload.Kind.DOMAIN_CONTROLLER)) {
            return "";
        }
        return "To test domain members, the isolated network has a domain controller with DNS and the global catalog. "
                + "If none is among the tested VMs, restore one there from a backup. "
                + "Never connect that copy to production, and delete it after the test.";
    }

    /// Returns the precondition of a failover of other VMs; empty if the runbook does not have this procedure.
    static String failoverPrecondition(RunbookContext context) {
        return applies(context)
                ? "The remaining domain controllers and DNS work. If not, go to \"" + TITLE + "\" first."
                : "";
    }

    /// Returns the first step of a failover of other VMs, so that it needs no other procedure.
    static Optional<StepPlan> checkBeforeFailover(RunbookContext context) {
        return applies(context) ? Optional.of(check()) : Optional.empty();
    }

    /// Returns the note for a failover that includes domain controllers; empty without any.
    static String startFirst(RunbookContext context, List<Vm> vms) {
        List<String> names = vms.stream()
                .filter(context::isDomainController)
                .map(vm -> vm.id().title())
                .sorted()
                .toList();
        return names.isEmpty()
                ? ""
                : "Domain controllers, recognized by their group or name, start before all tiers: "
                        + Phrases.shortList(names) + ". The script does not wait for them to boot.";
    }

    private static boolean applies(RunbookContext context) {
        return context.tiers().stream().anyMatch(tier -> covers(tier, Technology.APPLICATION_AVAILABILITY));
    }

    /// Returns the procedure, which has no steps if no tier needs it.
    static ProcedurePlan of(RunbookContext context) {
        List<String> tiers = context.tiers().stream()
                .filter(tier -> covers(tier, Technology.APPLICATION_AVAILABILITY))
                .map(VmGroup::name)
                .toList();
        return new ProcedurePlan(
                        ProcedurePlan.Kind.MANUAL_RECOVERY,
                        TITLE,
                        "The remaining domain controllers keep serving clients. Check them and DNS before you fail over other VMs. "
                                + "This applies to: " + String.join(", ", tiers) + ".",
                        tiers.isEmpty() ? List.of() : steps())
                .requiring(
                        "Each domain still has a writable domain controller with DNS and the global catalog. Otherwise, follow Microsoft's forest recovery guide.",
                        "You are in Domain Admins. The schema master role also needs Schema Admins, and the domain naming master role Enterprise Admins.");
    }

    private static StepPlan check() {
        return StepPlan.manual(
                        "Check the remaining domain controllers and DNS",
                        SURVIVOR,
                        "Check DNS too: the hosts, VMs and DHCP scopes must list a remaining domain controller as a DNS server. "
                                + "Run the last command on a member as well.",
                        "SYSVOL and NETLOGON are shared, all errors concern the failed domain controllers, and users can sign in.")
                .commands("""
                        dcdiag
                        repadmin /replsummary
                        netdom query fsmo
                        nltest "/dsgetdc:$env:USERDNSDOMAIN" /force""");
    }

    private static List<StepPlan> steps() {
        return List.of(
                check(),
                StepPlan.manual(
                        "Seize the FSMO roles only if their holder will not return",
                        SURVIVOR,
                        "Skip this step in a test or a short outage: sign-in works without the roles. Otherwise, make sure that the old holder cannot start "
                                + "when power returns, and run Move-ADDirectoryServerOperationMasterRole with -Force for its roles. "
                                + "Then clean up its metadata and DNS records.",
                        "Each role is on a domain controller that runs or will return."),
                StepPlan.manual(
                        "Check the time source",
                        SURVIVOR,
                        "Run w32tm /query /status. If the PDC emulator role of the forest root domain has moved, give its new holder your NTP server: "
                                + "w32tm /config /manualpeerlist:SERVER /syncfromflags:manual /reliable:yes /update.",
                        "The clocks of hosts, VMs and domain controllers are within the Kerberos limit, by default 5 minutes."),
                StepPlan.manual(
                        "Start or replace the failed domain controllers",
                        "The repaired hosts",
                        "Never bring back a domain controller whose roles were seized, or one that was off for longer than the tombstone lifetime, "
                                + "even from a replica or backup. Delete its VM before it can reach the network, clean up its metadata, and promote a newly installed server. "
                                + "Start the others as usual. When repadmin /replsummary shows no failures, you can transfer the roles back without -Force. "
                                + "Then check DNS and the time source again.",
                        "All domain controllers replicate, and they agree on the role holders."));
    }
}
