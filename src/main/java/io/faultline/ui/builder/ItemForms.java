package io.faultline.ui.builder;

import static io.faultline.ui.builder.ItemFields.options;
import static io.faultline.ui.builder.ItemFields.optionsOr;

import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.blueprint.edit.EnvironmentItem;
import io.faultline.blueprint.edit.ItemKind;
import io.faultline.fabric.CpuVendor;
import io.faultline.fabric.Edition;
import io.faultline.fabric.WindowsVersion;
import io.faultline.processor.CpuCompatibility;
import io.faultline.spaces.Resiliency;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The form for each kind of item in an environment.
final class ItemForms {

    private static final List<String> DRIVE_TYPES = List.of("NVMe SSD", "SAS SSD", "SATA SSD", "SAS HDD", "SATA HDD");

    private final EnvironmentDocument document;
    private final EnvironmentItem item;
    private final ItemFields fields;

    private ItemForms(EnvironmentDocument document, EnvironmentItem item) {
        this.document = document;
        this.item = item;
        this.fields = new ItemFields(item);
    }

    static FormSpec of(EnvironmentDocument document, EnvironmentItem item) {
        var forms = new ItemForms(document, item);
        return switch (item.kind()) {
            case SITE -> FormSpec.of(forms.name());
            case HOST -> forms.host();
            case NETWORK -> forms.network();
            case WAN_LINK -> forms.wanLink();
            case VOLUME -> forms.volume();
            case CLUSTER -> forms.cluster();
            case VM -> forms.vm();
        };
    }

    private FormSpec host() {
        List<FieldOption<String>> processors = Stream.of(CpuVendor.values())
                .flatMap(vendor ->
                        FieldOption.all(CpuCompatibility.generations(vendor), name -> vendor + " " + name).stream())
                .toList();
        List<String> clusters = document.names(ItemKind.CLUSTER);
        List<FieldSpec<?>> all = new ArrayList<>(List.of(
                name(),
                fields.dropDown("site", "Site", options(document.names(ItemKind.SITE))),
                windows(),
                fields.dropDown("edition", "Edition", options(labels(Edition.values()))),
                fields.dropDown("cpu", "Processor", processors),
                fields.text("cores", "Cores"),
                fields.quantity("memory", "Memory"),
                fields.dropDown("cluster", "Cluster", optionsOr("None (standalone)", clusters))
                        .visibleWhen(_ -> !clusters.isEmpty()),
                fields.checkBoxes("networks", "Network adapters", document.names(ItemKind.NETWORK))
                        .optional(),
                FormFields.heading("Drives for Storage Spaces Direct"),
                FormFields.note(
                        "driveNote",
                        "Up to 128 identical drives per group. With several types, the fastest is the cache.")));
        for (int group = 1; item.values().containsKey("driveCount" + group); group++) {
            FieldSpec<String> count = fields.text("driveCount" + group, "Drives in group " + group);
            Predicate<FormValues> used =
                    values -> !values.find(count).orElse("").equals("0");
            all.add(count);
            all.add(fields.dropDown("driveType" + group, "Group " + group + " drive type", options(DRIVE_TYPES))
                    .visibleWhen(used));
            all.add(fields.quantity("driveSize" + group, "Group " + group + " drive size")
                    .visibleWhen(used));
        }
        return FormSpec.of(all);
    }

    private FormSpec network() {
        return FormSpec.of(
                name(),
                fields.text("subnet", "Subnet"),
                fields.radioButtons(
                        "role",
                        "Used for",
                        FieldOption.all(List.of("both", "cluster", "migration"), ItemDescriptions::networkRole)),
                fields.quantity("speed", "Adapter speed"),
                fields.checkBox("rdma", "The adapters support RDMA (SMB Direct)"));
    }

    private FormSpec wanLink() {
        var sites = options(
                document.state().sites().stream().map(site -> site.id().name()).toList());
        return FormSpec.of(
                fields.dropDown("from", "First site", sites),
                fields.dropDown("to", "Second site", sites),
                fields.quantity("speed", "Bandwidth")
                        .optional()
                        .help("In each direction. Leave it empty for the speed of the adapters."),
                fields.quantity("latency", "Round-trip latency").help("Up to 2,000 ms."),
                fields.text("loss", "Packet loss (%)").help("0 to 99."));
    }

    private FormSpec volume() {
        List<String> clusters = document.names(ItemKind.CLUSTER);
        boolean pooled = !document.state().storage().pools().isEmpty();
        FieldSpec<String> type = fields.radioButtons(
                "type",
                "Type",
                List.of(
                        FieldOption.of("san", "SAN disk", "Connected to all hosts, and not yet added to a cluster."),
                        FieldOption.of(
                                        "cluster",
                                        "Cluster storage on a SAN",
                                        "A new volume is a Cluster Shared Volume.")
                                .disabledBecause(clusters.isEmpty() ? "Requires a cluster." : ""),
                        FieldOption.of("pool", "Storage Spaces Direct volume")
                                .disabledBecause(pooled ? "" : "Requires a cluster with Storage Spaces Direct."),
                        FieldOption.of("share", "SMB file share"),
                        FieldOption.of("local", "Local disk")
                                .disabledBecause(document.canStart() ? "" : "Requires a host.")));
        return FormSpec.of(
                name(),
                fields.quantity("size", "Size"),
                type,
                fields.dropDown("cluster", "Cluster", options(clusters)).visibleWhen(is(type, "cluster", "pool")),
                fields.dropDown("host", "Host", options(document.names(ItemKind.HOST)))
                        .visibleWhen(is(type, "local")),
                fields.text("server", "SAN or file server")
                        .defaultFrom(values -> defaultServer(values.get(type).equals("share")))
                        .visibleWhen(is(type, "san", "cluster", "share")),
                fields.dropDown("resiliency", "Resiliency", optionsOr("Default mirror", labels(Resiliency.values())))
                        .visibleWhen(is(type, "pool")),
                fields.quantity("bandwidth", "Throughput")
                        .visibleWhen(is(type, "pool").negate()),
                fields.dropDown("fileSystem", "File system", options(List.of("NTFS", "ReFS"))));
    }

    private String defaultServer(boolean share) {
        if (share == item.get("type").equals("share")) {
            return item.get("server");
        }
        return share ? "FS1" : "SAN1";
    }

    private FormSpec cluster() {
        List<String> candidates = document.items(ItemKind.HOST).stream()
                .filter(host ->
                        host.get("cluster").isEmpty() || host.get("cluster").equals(item.name()))
                .map(EnvironmentItem::name)
                .toList();
        FieldSpec<String> witness = fields.dropDown(
                "witness",
                "Quorum witness",
                FieldOption.all(
                        List.of("", "witnessShare", "witnessAccount", "witnessDisk"), ItemDescriptions::witness));
        return FormSpec.of(
                name(),
                windows().help("Sets the version of all nodes."),
                fields.checkBoxes("nodes", "Nodes", candidates),
                witness,
                fields.text("witnessShare", "File share path").visibleWhen(is(witness, "witnessShare")),
                fields.text("witnessAccount", "Azure storage account name").visibleWhen(is(witness, "witnessAccount")),
                fields.text("witnessDisk", "Disk name").visibleWhen(is(witness, "witnessDisk")),
                fields.checkBox("storageSpacesDirect", "Enable Storage Spaces Direct")
                        .help("Pools the drives of 2 to 16 nodes. Without it, the cluster's volumes are on a SAN."));
    }

    private FormSpec vm() {
        return FormSpec.of(
                name(),
                fields.dropDown("on", "Host", options(document.names(ItemKind.HOST))),
                fields.quantity("memory", "Startup memory"),
                fields.text("processorCount", "Virtual processors"),
                fields.quantity("disk", "Virtual hard disk size"),
                fields.dropDown(
                        "volume",
                        "Volume",
                        optionsOr("Default of the cluster or host", document.names(ItemKind.VOLUME))),
                fields.dropDown("state", "Initial state", options(List.of("Running", "Paused", "Off"))),
                FormFields.note(
                        "roleNote",
                        "A VM on a cluster node is highly available, unless it is stored on a local disk."));
    }

    private FieldSpec<String> name() {
        return fields.text("name", "Name");
    }

    private FieldSpec<String> windows() {
        return fields.dropDown(
                "windows",
                "Windows version",
                FieldOption.all(labels(WindowsVersion.values()).reversed(), ItemDescriptions::windows));
    }

    private static Predicate<FormValues> is(FieldSpec<String> field, String... accepted) {
        return values -> List.of(accepted).contains(values.get(field));
    }

    private static List<String> labels(Enum<?>[] constants) {
        return Stream.of(constants).map(Enum::toString).toList();
    }
}
