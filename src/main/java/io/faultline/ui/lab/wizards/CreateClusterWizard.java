package io.faultline.ui.lab.wizards;

import io.faultline.connectivity.Addresses;
import io.faultline.connectivity.Computer;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.precondition.DiskPreconditions;
import io.faultline.precondition.JoinPreconditions;
import io.faultline.precondition.Validation;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The Create Cluster Wizard, which runs `Test-Cluster` and `New-Cluster`.
public final class CreateClusterWizard {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

    private CreateClusterWizard() {}

    public static CommandWizard of(FabricState state) {
        String defaultName = defaultName(state);
        FieldSpec<List<HostId>> servers = ClusterCandidates.field(state, host -> obstacle(state, host))
                .validate(hosts -> check(state, defaultName, hosts, ""));
        FieldSpec<Boolean> validate = FormFields.checkBox("validate", "Run the validation tests first")
                .withDefault(true)
                .help("Microsoft supports a cluster only if it passes validation. The results appear in the console.");

        FieldSpec<String> name = FormFields.text("name", "Cluster name")
                .help(
                        "At most 15 characters. The name and the IP address form the access point, to which administrators connect.")
                .validate(text -> !isTaken(state, text), "A computer with this name exists. Enter another name.");
        FieldSpec<String> address = FormFields.text("address", "IP address")
                .optional()
                .helpFrom(values -> "Leave empty to use DHCP. Cluster networks: "
                        + JoinPreconditions.heartbeats(state, values.get(servers)).stream()
                                .map(network -> state.network(network).subnet())
                                .collect(Collectors.joining(", "))
                        + ".")
                .validate(IPV4.asMatchPredicate(), "Enter an IPv4 address such as 10.0.1.50, or leave it empty.")
                .validate(
                        text -> Addresses.at(state, text) instanceof Computer.Nobody,
                        "This address is in use. Enter another address.");
        FieldSpec<Boolean> storage = FormFields.checkBox("storage", "Add all eligible storage to the cluster")
                .withDefault(true)
                .helpFrom(values -> eligibleStorage(state, values.get(servers)));
        FormSpec form = FormSpec.paged()
                .page("Select Servers", servers, validate)
                .page("Access Point", name, address)
                .page("Confirmation", storage)
                .check(name, values -> check(state, values.get(name), values.get(servers), ""))
                .check(address, values -> check(state, defaultName, values.get(servers), values.get(address)));
        return new CommandWizard("Create Cluster", "Finish", form, (values, print) -> {
                    String create = print.apply(new OperatorCommand.CreateCluster(
                            values.get(name),
                            values.get(servers),
                            !values.get(storage),
                            addresses(values.get(address))));
                    return values.get(validate)
                            ? List.of(ValidationWizard.command(values.get(servers)), create)
                            : List.of(create);
                })
                .withForecast(values -> findings(state, values.get(servers)));
    }

    /// Returns why a host cannot be a node of any new cluster.
    private static Optional<String> obstacle(FabricState state, HostId host) {
        return check(state, defaultName(state), List.of(host), "");
    }

    private static Optional<String> check(FabricState state, String name, List<HostId> hosts, String address) {
        return WizardChecks.firstError(JoinPreconditions.ofNew(state, name, hosts, addresses(address)));
    }

    private static List<String> addresses(String address) {
        return address.isEmpty() ? List.of() : List.of(address);
    }

    private static String defaultName(FabricState state) {
        return WizardChecks.unusedName("CLU%d", name -> isTaken(state, name));
    }

    private static boolean isTaken(FabricState state, String name) {
        return state.hosts().stream().anyMatch(host -> host.id().name().equalsIgnoreCase(name))
                || state.clusters().stream()
                        .anyMatch(cluster -> cluster.id().name().equalsIgnoreCase(name)
                                || state.replicas().ground().broker(cluster.id()).stream()
                                        .anyMatch(broker -> broker.name().equalsIgnoreCase(name)));
    }

    private static List<String> findings(FabricState state, List<HostId> hosts) {
        return Validation.of(state, hosts).stream()
                .filter(row -> row.result() == Validation.Result.FAILED)
                .map(row -> row.test() + " fails: " + row.note() + " " + row.fix())
                .toList();
    }

    private static String eligibleStorage(FabricState state, List<HostId> hosts) {
        String disks = DiskPreconditions.available(state, hosts).stream()
                .map(volume -> volume.id().name())
                .collect(Collectors.joining(", "));
        return disks.isEmpty()
                ? "These servers share no disk. To pool local drives, enable Storage Spaces Direct afterward."
                : "Eligible disks: " + disks + ".";
    }
}
