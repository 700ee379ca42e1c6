package io.faultline.ui.lab.wizards;

import io.faultline.connectivity.ClusterResource;
import io.faultline.connectivity.ClusterResources;
import io.faultline.connectivity.FileShare;
import io.faultline.console.CommandText;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.host.SharePath;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.precondition.DiskPreconditions;
import io.faultline.precondition.WitnessSharePreconditions;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The Configure Cluster Quorum Wizard: the witness and the votes of the nodes.
public final class QuorumWizard {
    private static final String AZURE_ENDPOINT = "core.windows.net";

    private final FabricState state;
    private final Cluster cluster;
    private final Optional<Witness> current;
    private final FieldSpec<Optional<Witness.Kind>> kind;
    private final FieldSpec<String> disk;
    private final FieldSpec<Boolean> diskOnly;
    private final FieldSpec<String> share;
    private final FieldSpec<String> account;
    private final FieldSpec<String> accessKey;
    private final FieldSpec<String> endpoint;
    private final FieldSpec<List<HostId>> voters;

    private QuorumWizard(FabricState state, Cluster cluster) {
        this.state = state;
        this.cluster = cluster;
        current = Optional.ofNullable(cluster.quorum().witness());
        kind = FormFields.choice("kind", "Witness type", kinds())
                .withDefault(current.map(Witness::kind).or(() -> Optional.of(Witness.Kind.FILE_SHARE)));
        disk = shownFor(
                Witness.Kind.DISK, FormFields.choice("disk", "Disk", FieldOption.all(disks(), this::resourceName)));
        diskOnly = shownFor(Witness.Kind.DISK, FormFields.checkBox("diskOnly", "Only the disk votes"))
                .withDefault(cluster.quorum().diskOnly())
                .help("Not recommended: the disk becomes a single point of failure.");
        share = shownFor(Witness.Kind.FILE_SHARE, FormFields.text("share", "File share path"))
                .withDefault(currentName(Witness.Kind.FILE_SHARE)
                        .or(this::onlyWitnessShare)
                        .orElse(""))
                .help(existingShares())
                .validate(
                        path -> isCurrent(Witness.Kind.FILE_SHARE, path)
                                || SharePath.parse(path).isPresent(),
                        "Enter a path such as \\\\SERVER\\Share.");
        account = shownFor(Witness.Kind.CLOUD, FormFields.text("account", "Azure storage account name"))
                .withDefault(currentName(Witness.Kind.CLOUD).orElse(""))
                .validate(
                        name -> isCurrent(Witness.Kind.CLOUD, name) || name.matches("[a-z0-9]{3,24}"),
                        "Use 3 to 24 lowercase letters and digits.");
        // Not masked, because the preview and the console show the command.
        accessKey = shownFor(Witness.Kind.CLOUD, FormFields.text("accessKey", "Azure storage account key"))
                .withDefault("ExampleKey")
                .inputHelp("Any text works in this simulator. Do not enter a real key.");
        endpoint = shownFor(Witness.Kind.CLOUD, FormFields.text("endpoint", "Azure service endpoint"))
                .withDefault(AZURE_ENDPOINT);
        voters = FormFields.multiChoice("voters", "Nodes that vote", FieldOption.all(cluster.nodes(), HostId::name))
                .withDefault(cluster.nodes().stream().filter(this::votes).toList())
                .visibleWhen(values -> !isDiskOnly(values))
                .help("Usually all nodes vote. Remove a vote only from a node in a backup site.");
    }

    public static CommandWizard of(FabricState state, ClusterId cluster) {
        return new QuorumWizard(state, state.cluster(cluster)).create();
    }

    private CommandWizard create() {
        FormSpec form = FormSpec.paged()
                .page("Select Quorum Witness", kind)
                .page("Configure Witness", disk, diskOnly, share, account, accessKey, endpoint)
                .page("Voting Configuration", voters)
                .check(_ -> WizardChecks.errorIf(
                        !cluster.up(), "The cluster is down. Start the cluster before you change its settings."));
        return new CommandWizard("Configure Cluster Quorum: " + cluster.id(), "Finish", form, this::lines)
                .withForecast(this::forecast);
    }

    /// Adds votes first and removes them last, so that the cluster keeps as many as possible in between.
    private List<String> lines(FormValues values, Function<Command, String> print) {
        List<String> lines = new ArrayList<>();
        voteChanges(values, true).map(print).forEach(lines::add);
        Optional<Witness> wanted = values.get(kind).map(type -> new Witness(type, values.get(nameField(type)), true));
        boolean same =
                wanted.map(witness -> isCurrent(witness.kind(), witness.name())).orElse(current.isEmpty());
        if (!same || isDiskOnly(values) != cluster.quorum().diskOnly()) {
            lines.add(print.apply(new OperatorCommand.SetQuorum(cluster.id(), wanted.orElse(null), isDiskOnly(values)))
                    + (values.isVisible(accessKey) ? cloudParameters(values) : ""));
        }
        voteChanges(values, false).map(print).forEach(lines::add);
        return lines;
    }

    private Stream<Command> voteChanges(FormValues values, boolean vote) {
        return cluster.nodes().stream()
                .filter(node -> votes(node) != vote && values.get(voters).contains(node) == vote)
                .map(node -> new OperatorCommand.SetNodeWeight(node, vote ? 1 : 0));
    }

    private String cloudParameters(FormValues values) {
        String service = values.get(endpoint);
        return " -AccessKey " + CommandText.quote(values.get(accessKey))
                + (service.equals(AZURE_ENDPOINT) ? "" : " -Endpoint " + CommandText.quote(service));
    }

    private FieldSpec<String> nameField(Witness.Kind type) {
        return switch (type) {
            case DISK -> disk;
            case FILE_SHARE -> share;
            case CLOUD -> account;
        };
    }

    private List<FieldOption<Optional<Witness.Kind>>> kinds() {
        String noDisk = state.storage().poolOf(cluster.id()).isPresent()
                ? "Not supported with Storage Spaces Direct."
                : "The cluster has no available disk of at least 512 MB.";
        return Stream.of(
                        FieldOption.of(
                                        Optional.of(Witness.Kind.DISK),
                                        "Disk witness",
                                        "A small shared disk that stores a copy of the cluster's configuration.")
                                .disabledBecause(disks().isEmpty() ? noDisk : ""),
                        FieldOption.of(
                                Optional.of(Witness.Kind.FILE_SHARE),
                                "File share witness",
                                "A file share on a server outside the cluster."),
                        FieldOption.of(
                                        Optional.of(Witness.Kind.CLOUD),
                                        "Cloud witness",
                                        "A blob in an Azure storage account.")
                                .disabledBecause(
                                        cluster.version().isAtLeast(WindowsVersion.WS2016)
                                                ? ""
                                                : "Requires Windows Server 2016 or later."),
                        FieldOption.of(Optional.<Witness.Kind>empty(), "No witness", "Only the nodes vote."))
                .map(option -> option.value().equals(current.map(Witness::kind)) ? option.tagged("current") : option)
                .toList();
    }

    private String resourceName(String disk) {
        return ClusterResources.of(state, cluster)
                .find(disk)
                .map(ClusterResource::name)
                .orElse(disk);
    }

    /// Returns the current witness disk, and then the eligible disks from the smallest to the largest.
    private List<String> disks() {
        Stream<String> listed = DiskPreconditions.spare(state, cluster).stream()
                .sorted(Comparator.comparingLong(Volume::sizeBytes))
                .map(volume -> volume.id().name());
        Stream<String> eligible =
                listed.filter(name -> check(Witness.Kind.DISK, name).isEmpty());
        return Stream.concat(currentName(Witness.Kind.DISK).stream(), eligible)
                .distinct()
                .toList();
    }

    private Optional<String> onlyWitnessShare() {
        var shares = state.directory().witnessShares();
        return shares.stream().findFirst().filter(_ -> shares.size() == 1);
    }

    /// Stands in for the Browse button of Windows.
    private String existingShares() {
        List<String> shares = Stream.concat(
                        state.directory().witnessShares().stream(),
                        FileShare.all(state).stream().map(FileShare::path))
                .distinct()
                .sorted()
                .toList();
        return shares.isEmpty() ? "Example: \\\\FS1\\Witness" : "Existing shares: " + String.join(", ", shares);
    }

    private List<String> forecast(FormValues values) {
        if (!values.isVisible(share) || isCurrent(Witness.Kind.FILE_SHARE, values.get(share))) {
            return List.of();
        }
        String path = values.get(share);
        return WitnessSharePreconditions.check(state, path)
                .map(Refusal::text)
                .or(() -> check(Witness.Kind.FILE_SHARE, path))
                .stream()
                .toList();
    }

    private Optional<String> check(Witness.Kind type, String name) {
        return DiskPreconditions.ofWitness(state, cluster, new Witness(type, name, true))
                .map(Refusal::text);
    }

    private <T> FieldSpec<T> shownFor(Witness.Kind type, FieldSpec<T> field) {
        return field.visibleWhen(values -> values.get(kind).equals(Optional.of(type)));
    }

    private boolean isDiskOnly(FormValues values) {
        return values.isVisible(diskOnly) && values.get(diskOnly);
    }

    private boolean votes(HostId node) {
        return state.node(node).weight() > 0;
    }

    private Optional<String> currentName(Witness.Kind type) {
        return current.filter(witness -> witness.kind() == type).map(Witness::name);
    }

    private boolean isCurrent(Witness.Kind type, String name) {
        return currentName(type).equals(Optional.of(name));
    }
}
