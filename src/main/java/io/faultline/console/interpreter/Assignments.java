package io.faultline.console.interpreter;

import io.faultline.connectivity.NetworkRole;
import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.cluster.ClusterObjects;
import io.faultline.console.cmdlet.cluster.ClusterStates;
import io.faultline.console.cmdlet.cluster.GroupCmdlets;
import io.faultline.console.cmdlet.cluster.ResourceCmdlets;
import io.faultline.console.cmdlet.cluster.ResourceLookup;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.console.syntax.Element;
import io.faultline.console.syntax.Expression;
import io.faultline.console.syntax.Invocation;
import io.faultline.console.syntax.Link;
import io.faultline.console.syntax.Pipeline;
import io.faultline.console.syntax.Statement;
import io.faultline.console.values.Faults;
import io.faultline.console.values.Members;
import io.faultline.console.values.NetObjects;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.cluster.CoreResource;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.ResourceCommand;
import io.faultline.fabric.command.RoleCommand;
import io.faultline.fabric.vm.RoleProperty;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `(Get-ClusterNode HV01).NodeWeight = 0`: which properties can be set. Names are looked up, the query is not asked: a
/// line of a journal means the same command whether or not the cluster answers.
final class Assignments {
    private static final String CLASSES = "AntiAffinityClassNames";
    private static final Map<Kind, String> QUERIES = Map.of(
            Kind.CLUSTER,
            "Get-Cluster",
            Kind.NODE,
            "Get-ClusterNode",
            Kind.GROUP,
            "Get-ClusterGroup",
            Kind.RESOURCE,
            "Get-ClusterResource",
            Kind.VOLUME,
            "Get-ClusterSharedVolume",
            Kind.NETWORK,
            "Get-ClusterNetwork");

    private final Evaluator evaluator;
    private final Invoker invoker;
    private final Told told;
    private final List<Row> assigned = new ArrayList<>();
    private String assignedText = "";

    Assignments(Evaluator evaluator, Invoker invoker, Told told) {
        this.evaluator = evaluator;
        this.invoker = invoker;
        this.told = told;
    }

    void set(Expression.Property target, Statement value) {
        set(
                target,
                word(value)
                        .filter(name ->
                                evaluator.variables().function(name.toString()).isEmpty())
                        .orElseGet(() -> evaluator.value(value)));
    }

    /// A word that is no command is a text: lines of older journals say so.
    static Optional<Object> word(Statement value) {
        return value instanceof Statement.Run(Pipeline(List<Link> links, var _), var _)
                        && links.size() == 1
                        && links.getFirst() instanceof Invocation word
                        && word.elements().isEmpty()
                        && word.called() == null
                        && Catalog.find(word.name()).isEmpty()
                ? Optional.<Object>of(word.name())
                : Optional.empty();
    }

    void set(Expression.Property target, @Nullable Object value) {
        if (target.of() instanceof Expression.Inner(Statement.Run(Pipeline(List<Link> links, var _), var _), var _)
                && links.size() == 1
                && links.getFirst() instanceof Invocation query
                && Catalog.find(query.name())
                        .filter(cmdlet -> QUERIES.containsValue(cmdlet.name()))
                        .isPresent()) {
            Call call = invoker.bind(Catalog.cmdlet(query, evaluator.variables().options()), query, Map.of());
            tell(resolveWildcard(call, target), target, value);
            return;
        }
        Object owner = evaluator.value(target.of());
        if (owner instanceof Map<?, ?> map) {
            Members.put(map, Members.keyNamed(map, target.name()).orElse(target.name()), value);
            return;
        }
        if (owner instanceof NetObjects.Ref reference && target.name().equalsIgnoreCase("Value")) {
            reference.writer().accept(value);
            return;
        }
        if (owner instanceof List<?> list
                && !list.isEmpty()
                && list.getFirst() instanceof Row first
                && first.kind() == Kind.SELECTED) {
            throw Faults.noProperty(target.name(), List.of(), target.span());
        }
        if (owner instanceof Number
                || owner instanceof Boolean
                || (owner == null && target.of() instanceof Expression.Variable)) {
            throw Faults.noProperty(target.name(), List.of(), target.span());
        }
        if (owner instanceof Row property
                && property.kind() == Kind.PROPERTY
                && target.name().equalsIgnoreCase("Value")
                && Members.setValue(property, value)) {
            return;
        }
        List<@Nullable Object> owners = Objects.list(owner);
        for (Object one : owners) {
            if (one instanceof Row row && row.kind() == Kind.SELECTED) {
                own(row, target, value);
                continue;
            }
            String query = one instanceof Row row ? QUERIES.get(row.kind()) : null;
            if (query == null) {
                throw notModelled(target);
            }
            tell(call(query, (Row) one, target), target, value);
            assigned.add((Row) one);
            assignedText = value instanceof String text ? text : "";
        }
        if (owners.isEmpty()) {
            throw new ShellFailure(new ShellError(
                    ShellError.Kind.STATE,
                    "InvalidOperation",
                    "PropertyNotFound",
                    "The property '" + target.name()
                            + "' cannot be found on this object. Verify that the property exists and can be set.",
                    "The expression before the property returned no object.",
                    target.span().by("")));
        }
    }

    /// Returns the query for the one object that a wildcard matches. PowerShell cannot set a property of several.
    private Call resolveWildcard(Call query, Expression.Property target) {
        List<String> names = query.texts("Name");
        if (evaluator.variables().options().journal()
                || names.stream().noneMatch(Wildcard::isPattern)
                || !(query.cmdlet().body() instanceof Body.Query body)) {
            return query;
        }
        List<Row> rows = Invoker.ask(body, query).rows();
        if (rows.size() > 1) {
            throw query.fails(
                    ShellError.Kind.PARAMETER,
                    "InvalidOperation",
                    "PropertyAssignmentException",
                    "The property '" + target.name() + "' cannot be set on " + rows.size() + " objects at once.",
                    "Use a name that matches one object, or pipe the objects to ForEach-Object.");
        }
        return rows.isEmpty() ? query : call(query.cmdlet().name(), rows.getFirst(), target);
    }

    boolean hasObjectsToRefresh() {
        return !assigned.isEmpty();
    }

    /// Reads an assigned property again, so that the objects show the value that the cluster has accepted.
    void refresh(Expression.Property target) {
        for (Row row : assigned) {
            String name = row.spelled(target.name());
            Call query = call(QUERIES.getOrDefault(row.kind(), ""), row, target);
            if (name != null && row.names().contains(name) && query.cmdlet().body() instanceof Body.Query body) {
                Invoker.ask(body, query).rows().stream()
                        .findFirst()
                        .ifPresentOrElse(now -> row.with(name, now.get(name)), () -> followRename(row, name));
            }
        }
    }

    /// An object that its old name no longer finds has been renamed.
    private void followRename(Row row, String property) {
        if (property.equals("Name") && !assignedText.isEmpty()) {
            row.with(property, assignedText);
        }
    }

    /// What a script has made for itself is changed in place.
    private static void own(Row row, Expression.Property target, @Nullable Object value) {
        String name = row.spelled(target.name());
        if (name == null) {
            throw Faults.noProperty(target.name(), row.values().keySet(), target.span());
        }
        row.with(name, value);
    }

    /// The object as its query would find it.
    private Call call(String by, Row row, Expression.Property target) {
        Element name = new Element.Bound("Name", new Expression.Literal(row.handle(), target.span()), target.span());
        List<Element> arguments = new ArrayList<>(List.of(name));
        // The object may belong to another cluster than the local one.
        if (row.kind() != Kind.CLUSTER && row.spelled("Cluster") != null) {
            Expression cluster = new Expression.Literal(Cells.text(row.get("Cluster")), target.span());
            arguments.add(new Element.Bound("Cluster", cluster, target.span()));
        }
        Invocation query = new Invocation(by, target.span(), arguments, target.span());
        return invoker.bind(Catalog.cmdlet(query), query, Map.of());
    }

    private void tell(Call call, Expression.Property target, @Nullable Object value) {
        told.tell(List.of(command(new Setting(call, target, value))), Duration.ZERO, false);
    }

    private static Command command(Setting setting) {
        Call call = setting.call();
        return switch (call.cmdlet().name()) {
            case "Get-Cluster" -> property(setting);
            case "Get-ClusterNode" -> {
                setting.only("NodeWeight");
                yield new OperatorCommand.SetNodeWeight(Lookup.node(call, setting.name()), setting.whole());
            }
            case "Get-ClusterGroup" -> role(setting);
            case "Get-ClusterResource" -> resource(setting);
            case "Get-ClusterSharedVolume" -> {
                setting.only("Name");
                yield resource(setting);
            }
            case "Get-ClusterNetwork" -> network(setting);
            default -> throw notModelled(setting.target());
        };
    }

    private static Command resource(Setting setting) {
        Call call = setting.call();
        if (setting.target().name().equalsIgnoreCase("Name")) {
            return ResourceCmdlets.rename(call, setting.name(), setting.text());
        }
        ResourceLookup other = ResourceLookup.findOther(call, setting.name()).orElse(null);
        if (other == null) {
            return new RoleCommand.SetRoleProperty(
                    ClusterObjects.vmResource(call, setting.name(), "Setting a property of"),
                    property(setting, RoleProperty.Of.RESOURCE),
                    setting.unsigned());
        }
        RoleProperty property = property(setting, RoleProperty.Of.RESOURCE);
        CoreResource core = other.resource().core();
        return core == null
                ? new ResourceCommand.SetResourcePolicy(other.clusterId(), other.name(), property, setting.unsigned())
                : new RoleCommand.SetCoreResourceProperty(other.clusterId(), core, property, setting.unsigned());
    }

    private static Command network(Setting setting) {
        NetworkId network = Lookup.network(setting.call(), setting.name());
        ClusterId cluster = Clusters.cluster(setting.call()).id();

        if (setting.target().name().equalsIgnoreCase("Name")) {
            return new RoleCommand.RenameClusterNetwork(cluster, network, setting.text());
        }
        if (!setting.target().name().equalsIgnoreCase("Role")) {
            throw setting.unknown(List.of("Name", "Role"));
        }
        int role = Arrays.stream(NetworkRole.values())
                .filter(known -> known.toString().equalsIgnoreCase(setting.text()))
                .map(NetworkRole::number)
                .findFirst()
                .orElseGet(setting::whole);
        return new RoleCommand.SetClusterNetworkRole(cluster, network, role);
    }

    private static Command role(Setting setting) {
        Optional<Command> rename = setting.target().name().equalsIgnoreCase("Name")
                ? GroupCmdlets.rename(setting.call(), setting.name(), setting.text())
                : Optional.empty();
        if (rename.isPresent()) {
            return rename.get();
        }
        VmId vm = ClusterObjects.vmRole(setting.call(), setting.name(), "Setting a property of");
        if (setting.target().name().equalsIgnoreCase("Priority")) {
            return new OperatorCommand.SetRolePriority(vm, setting.whole());
        }
        if (setting.target().name().equalsIgnoreCase(CLASSES)) {
            return new RoleCommand.SetAntiAffinity(vm, setting.names());
        }
        return new RoleCommand.SetRoleProperty(vm, property(setting, RoleProperty.Of.GROUP), setting.unsigned());
    }

    private static RoleProperty property(Setting setting, RoleProperty.Of of) {
        List<RoleProperty> known =
                Arrays.stream(RoleProperty.values()).filter(p -> p.of() == of).toList();
        List<String> names =
                new ArrayList<>(known.stream().map(RoleProperty::toString).toList());
        if (of == RoleProperty.Of.GROUP) {
            names.addAll(List.of("Priority", CLASSES));
        }
        return known.stream()
                .filter(p -> p.toString().equalsIgnoreCase(setting.target().name()))
                .findFirst()
                .orElseThrow(() -> setting.unknown(names));
    }

    private static Command property(Setting setting) {
        Call call = setting.call();
        Cluster cluster = Clusters.cluster(call);
        if (setting.target().name().equalsIgnoreCase("PreferredSite")) {
            String site = setting.text();
            return new OperatorCommand.SetPreferredSite(
                    cluster.id(), site.isEmpty() ? null : Lookup.site(call, cluster, site));
        }
        List<ClusterProperty> known = List.of(ClusterProperty.values());
        ClusterProperty property = known.stream()
                .filter(p -> p.toString().equalsIgnoreCase(setting.target().name()))
                .findFirst()
                .orElseThrow(() -> setting.unknown(
                        known.stream().map(ClusterProperty::toString).toList()));
        int value = ClusterStates.RESILIENCY_LEVELS.stream()
                .filter(name -> property == ClusterProperty.RESILIENCY_LEVEL && name.equalsIgnoreCase(setting.text()))
                .map(name -> ClusterStates.RESILIENCY_LEVELS.indexOf(name) + 1)
                .findFirst()
                .orElseGet(setting::whole);
        return new OperatorCommand.SetClusterProperty(cluster.id(), property, value);
    }

    private static ShellFailure notModelled(Expression.Property target) {
        return new ShellFailure(new ShellError(
                ShellError.Kind.NOT_MODELLED,
                "NotModelled",
                "NotModelled",
                "Setting the property '" + target.name() + "' on this object is not supported in this simulator.",
                "Use an assignment such as (Get-Cluster).SameSubnetThreshold = 20.",
                target.span().by("")));
    }
}
