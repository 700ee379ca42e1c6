package io.faultline.ui.lab.wizards;

import static io.faultline.console.CommandText.quote;

import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.replica.VaultResource.ContainerMapping;
import io.faultline.fabric.replica.VaultResource.ReplicationPolicy;
import io.faultline.fabric.replica.VaultState;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.precondition.ReplicationPreconditions;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import java.util.List;
import java.util.Optional;

/// Protects a VM with Azure Site Recovery, and creates a replication policy if none has the chosen settings.
public final class AzureReplicationWizard {
    private static final FieldSpec<Integer> FREQUENCY = FormFields.choice(
                    "frequency",
                    "Copy frequency",
                    List.of(FieldOption.of(30, "30 seconds"), FieldOption.of(300, "5 minutes")))
            .withDefault(300);
    private static final FieldSpec<String> OS = FormFields.choice(
            "os", "Operating system", List.of(FieldOption.of("Windows", "Windows"), FieldOption.of("Linux", "Linux")));
    private static final FieldSpec<String> GROUP = FormFields.text("resourceGroup", "Resource group ID")
            .withDefault("/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/ContosoRG")
            .inputHelp("Azure subscriptions and storage are not simulated, so any ID is accepted.");
    private static final FieldSpec<String> STORAGE = FormFields.text("storageAccount", "Storage account")
            .withDefault("contosoreplicas")
            .validate(name -> name.matches("[a-z0-9]{3,24}"), "Use 3 to 24 lowercase letters and digits.");

    private final FabricState state;
    private final VaultState vault;
    private final FieldSpec<VmId> vm;

    private AzureReplicationWizard(FabricState state, List<VmId> vms) {
        this.state = state;
        vault = state.replicas().recovery().vault();
        vm = FormFields.dropDown("vm", "Virtual machine", FieldOption.all(vms, VmId::title))
                .visibleWhen(_ -> vms.size() > 1);
    }

    /// Creates the wizard for one VM, or for a choice among several.
    public static CommandWizard create(FabricState state, List<VmId> vms) {
        var wizard = new AzureReplicationWizard(state, vms);
        FormSpec form = FormSpec.paged()
                .page("Source and Target", wizard.vm, OS, GROUP, STORAGE)
                .page("Replication Policy", FREQUENCY, ReplicationFields.RECOVERY_POINTS, ReplicationFields.VSS_HOURS)
                .check(wizard::findProblem);
        String title = "Replicate " + (vms.size() == 1 ? vms.getFirst().title() + " " : "") + "to Azure";
        return new CommandWizard(title, "Finish", form, (values, _) -> wizard.lines(values)).runAsScript();
    }

    private Optional<String> findProblem(FormValues values) {
        Vm primary = state.vm(values.get(vm));
        return ReplicationPreconditions.enable(
                        state, primary, policy("", values).settings())
                .stream()
                .findFirst()
                .or(() -> StorageAccess.checkFiles(state, primary))
                .map(Refusal::text);
    }

    private static ReplicationPolicy policy(String name, FormValues values) {
        int points = values.get(ReplicationFields.RECOVERY_POINTS);
        return new ReplicationPolicy(
                name, values.get(FREQUENCY), points, points == 0 ? 0 : values.get(ReplicationFields.VSS_HOURS));
    }

    private List<String> lines(FormValues values) {
        VmId id = values.get(vm);
        SiteRecoveryScript script = new SiteRecoveryScript(state).getContainer(id);
        String mapping = vault.findAll(ContainerMapping.class).stream()
                .filter(found -> found.site().equals(SiteRecoveryScript.site(state, id))
                        && found.policy().equals(policy(found.policy().name(), values)))
                .map(ContainerMapping::name)
                .findFirst()
                .orElseGet(() -> addMapping(script, values));
        String name = quote(id.title());
        return script.add(
                        "$mapping = Get-AzRecoveryServicesAsrProtectionContainerMapping -ProtectionContainer $container -Name "
                                + quote(mapping))
                .add("$vm = Get-AzRecoveryServicesAsrProtectableItem -ProtectionContainer $container -FriendlyName "
                        + name)
                .add(
                        "New-AzRecoveryServicesAsrReplicationProtectedItem -ProtectableItem $vm -Name $vm.Name -ProtectionContainerMapping $mapping -OS "
                                + values.get(OS) + " -OSDiskName " + name + " -RecoveryResourceGroupId "
                                + quote(values.get(GROUP))
                                + " -RecoveryAzureStorageAccountId "
                                + quote(values.get(GROUP) + "/providers/Microsoft.Storage/storageAccounts/"
                                        + values.get(STORAGE)))
                .lines();
    }

    /// Adds the creation of a policy and its mapping to the script, and returns the name of both.
    private String addMapping(SiteRecoveryScript script, FormValues values) {
        String name = WizardChecks.unusedName(
                "Policy%d",
                text -> vault.resources().stream()
                        .anyMatch(resource -> resource.name().equalsIgnoreCase(text)));
        ReplicationPolicy policy = policy(name, values);
        script.await("New-AzRecoveryServicesAsrPolicy -Name " + name
                        + " -ReplicationProvider HyperVReplicaAzure -ReplicationFrequencyInSeconds "
                        + policy.frequencySeconds() + " -NumberOfRecoveryPointsToRetain " + policy.recoveryPoints()
                        + " -ApplicationConsistentSnapshotFrequencyInHours " + policy.snapshotHours())
                .await("New-AzRecoveryServicesAsrProtectionContainerMapping -Name " + name
                        + " -Policy (Get-AzRecoveryServicesAsrPolicy -Name " + name
                        + ") -PrimaryProtectionContainer $container");
        return name;
    }
}
