package io.faultline.console.cmdlet.cluster;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Mistakes;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.WindowsFeature;
import io.faultline.precondition.Validation;
import java.util.List;
import java.util.Optional;

/// Whether hosts fit together as nodes of a cluster.
public final class ValidationCmdlets {
    /// Lists what the nodes have, and tests nothing.
    private static final String INVENTORY = "Inventory";

    private ValidationCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(Cmdlet.of(
                "Test-Cluster",
                Module.FAILOVER_CLUSTERS,
                "Runs cluster validation tests on hosts. The tests do not change the configuration.",
                "Test-Cluster -Node HV01,HV02",
                (Body.Query) ValidationCmdlets::report,
                Parameter.of(
                                "Node",
                                Names.HOST,
                                "Specifies the hosts to validate. The default is the nodes of the cluster.")
                        .at(0)
                        .list()
                        .piped(Kind.NODE, Kind.VM_HOST),
                Parameter.of("Include", Names.OTHER, "Specifies the tests or test categories to run.")
                        .list(),
                Parameter.of("Ignore", Names.OTHER, "Specifies the tests or test categories to skip.")
                        .list(),
                Parameter.of(
                        "ReportName",
                        Names.OTHER,
                        "Specifies the name of the report file, which your browser downloads."),
                Clusters.parameter()));
    }

    private static Listing report(Call call) {
        for (HostId host : hosts(call)) {
            if (!call.state().host(host).software().has(WindowsFeature.FAILOVER_CLUSTERING)) {
                throw call.fails(
                        ShellError.Kind.STATE,
                        "FeatureMissing",
                        "FeatureMissing",
                        "The server '" + host + "' does not have the Failover Clustering feature installed.",
                        "Run Install-WindowsFeature Failover-Clustering -ComputerName " + host + ".");
            }
        }
        List<String> wanted =
                call.texts("Include").stream().map(Validation::testOf).toList();
        for (String name : wanted) {
            boolean known = name.equalsIgnoreCase(INVENTORY)
                    || Validation.categories().stream().anyMatch(name::equalsIgnoreCase)
                    || rows(call).stream().anyMatch(row -> row.test().equalsIgnoreCase(name));
            if (!known && name.matches("(?i)(list|validate|verify) .*")) {
                throw call.fails(
                        ShellError.Kind.NOT_MODELLED,
                        "NotModelled",
                        "NotModelled",
                        "The validation test '" + name + "' is not supported in this simulator.",
                        Mistakes.any(name, Validation.categories()));
            }
            if (!known) {
                throw call.fails(
                        ShellError.Kind.PARAMETER,
                        "UnknownTest",
                        "UnknownTest",
                        "The validation test or category '" + name + "' was not found.",
                        Mistakes.any(name, Validation.categories()));
            }
        }
        List<String> ignored =
                call.texts("Ignore").stream().map(Validation::testOf).toList();
        List<Validation.Row> rows = rows(call).stream()
                .filter(row -> wanted.isEmpty() || isAmong(row, wanted))
                .filter(row -> !isAmong(row, ignored))
                .map(row -> call.windowsOnly() ? row.withoutFix() : row)
                .toList();
        Optional<String> file = call.text("ReportName");
        if (file.isPresent()) {
            String name = file.get()
                    .substring(Math.max(file.get().lastIndexOf('/'), file.get().lastIndexOf('\\')) + 1);
            List<String> nodes = hosts(call).stream().map(HostId::name).toList();
            return Listing.of(List.of(Row.of(Kind.FILE)
                    .with("Name", name.matches("(?i).+\\.html?") ? name : name + ".htm")
                    .with("Text", ValidationReport.of(nodes, rows))));
        }
        return Listing.of(rows.stream()
                .map(row -> Row.of(Kind.VALIDATION)
                        .with("Category", row.category())
                        .with("Test", row.test())
                        .with("Result", row.result())
                        .with("Note", row.note())
                        .with("Fix", row.fix()))
                .toList());
    }

    private static boolean isAmong(Validation.Row row, List<String> names) {
        return names.stream()
                .anyMatch(name -> row.category().toString().equalsIgnoreCase(name)
                        || row.test().equalsIgnoreCase(name));
    }

    private static List<Validation.Row> rows(Call call) {
        return Validation.of(call.state(), hosts(call));
    }

    private static List<HostId> hosts(Call call) {
        List<String> names = call.texts("Node");
        if (!names.isEmpty()) {
            return names.stream().map(name -> Lookup.host(call, name)).toList();
        }
        return call.state().clusters().isEmpty()
                ? call.state().hosts().stream().map(Host::id).toList()
                : Clusters.cluster(call).nodes();
    }
}
