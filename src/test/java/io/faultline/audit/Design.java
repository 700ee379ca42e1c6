package io.faultline.audit;

import io.faultline.audit.Customer.Vm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// One design in the JSON of `advise --prove`, with its blueprint.
final class Design {
    static final String PRIMARY = "Primary site";
    static final String SECOND = "Second site";

    private static final List<String> VERDICTS = List.of("met", "met-if", "unknown", "not-met");
    private static final YAMLMapper YAML = new YAMLMapper();

    /// A host of the blueprint with the memory of each VM that runs on it.
    record Host(String name, double memory, double cores, List<Double> vms) {
        double used() {
            return vms.stream().mapToDouble(Double::doubleValue).sum();
        }
    }

    final JsonNode json;
    final JsonNode blueprint;

    private Design(JsonNode json, JsonNode proof) {
        this.json = json;
        blueprint = YAML.readTree(proof.path("blueprint").asString("{}"));
    }

    /// Returns the designs of an answer, the recommended one first.
    static List<Design> of(JsonNode advice) {
        List<Design> designs = new ArrayList<>();
        Stream.concat(
                        advice.path("designs").valueStream(),
                        advice.path("furtherDesigns").valueStream())
                .forEach(design ->
                        designs.add(new Design(design, advice.path("proofs").path(designs.size()))));
        return designs;
    }

    String title() {
        return json.path("title").asString("");
    }

    Stream<JsonNode> requirements() {
        return json.path("requirements").valueStream();
    }

    /// Returns the worst verdict, from 0 for Met to 3 for Not met.
    int verdict() {
        return requirements()
                .mapToInt(requirement ->
                        VERDICTS.indexOf(requirement.path("verdict").asString()))
                .max()
                .orElse(3);
    }

    boolean passes() {
        return verdict() <= 1;
    }

    boolean uses(String... technologies) {
        return requirements().anyMatch(requirement -> usesOneOf(requirement, technologies));
    }

    static boolean usesOneOf(JsonNode requirement, String... technologies) {
        return List.of(technologies).contains(requirement.path("technology").asString(""));
    }

    static boolean isAbout(JsonNode requirement, String... needs) {
        return List.of(needs).contains(requirement.path("need").asString());
    }

    /// Selects the VMs of the groups that have such a requirement.
    Predicate<Vm> vmsWith(Predicate<JsonNode> selected) {
        Set<String> groups = requirements()
                .filter(selected)
                .map(requirement -> requirement.path("workload").asString("").replace("Other VMs", ""))
                .collect(Collectors.toSet());
        return vm -> groups.contains(vm.group());
    }

    static boolean usesSecondSite(JsonNode requirement) {
        return isAbout(requirement, "siteDisaster", "plannedSiteMove")
                && !requirement.path("technology").isNull()
                && !usesOneOf(requirement, "BACKUP", "AZURE_SITE_RECOVERY");
    }

    /// A replica that covers a host failure is at the second site if the blueprint has all replicas there.
    boolean sendsToSecondSite(JsonNode requirement) {
        return usesSecondSite(requirement)
                || (isAbout(requirement, "unplannedHostFailure")
                        && usesOneOf(requirement, "HYPER_V_REPLICA")
                        && usesSecondSite()
                        && hasAllReplicasAtSecondSite());
    }

    private boolean hasAllReplicasAtSecondSite() {
        long replicas = vms().filter(vm -> vm.has("replication")).count();
        return replicas > 0
                && replicas
                        == replicasBySecondSiteHost().stream()
                                .mapToLong(List::size)
                                .sum();
    }

    boolean usesSecondSite() {
        return requirements().anyMatch(Design::usesSecondSite);
    }

    Predicate<Vm> vmsAtSecondSite() {
        return isStretched() ? _ -> true : vmsWith(this::sendsToSecondSite);
    }

    boolean isStretched() {
        return json.at("/values/stretched/value").asString("").equals("yes")
                && json.at("/sizing").has("votes");
    }

    boolean isPooled() {
        return json.at("/sizing").has("pool") || blueprint.at("/cluster").has("storageSpacesDirect");
    }

    /// Returns `given`, `proposed` or `assumed`; empty if the design has no such value.
    String origin(String key) {
        return json.at("/values/" + key + "/origin").asString("");
    }

    boolean isProposed(String key) {
        return origin(key).equals("proposed");
    }

    /// Returns a value that is given or proposed.
    Optional<Double> known(String key) {
        return origin(key).equals("given") || isProposed(key) ? Optional.of(value(key, 0)) : Optional.empty();
    }

    double value(String key, double fallback) {
        return origin(key).isEmpty()
                ? fallback
                : Quantities.parse(json.at("/values/" + key + "/value").asString());
    }

    boolean hasLimit(String rule) {
        return json.path("limits")
                .valueStream()
                .anyMatch(limit -> limit.path("rule").asString().equals(rule));
    }

    Stream<JsonNode> bill() {
        return json.at("/billOfMaterials/items").valueStream();
    }

    Stream<JsonNode> bill(String site, String... items) {
        return bill().filter(line -> line.path("site").asString().equals(site)
                && List.of(items).contains(line.path("item").asString().replace(" (to confirm)", "")));
    }

    long ordered(String site, String... items) {
        return bill(site, items)
                .mapToLong(line -> line.path("quantity").asLong(0))
                .sum();
    }

    double orderedStorage(String site) {
        return Quantities.DECIMAL_TB * (double) ordered(site, "Storage capacity", "Shared storage");
    }

    Stream<JsonNode> vms() {
        return blueprint.path("vms").valueStream();
    }

    /// Returns the hosts that run the VMs before any failure, or stand by for them.
    List<Host> productionHosts() {
        String primary = blueprint.at("/sites/0").asString("");
        return Stream.concat(
                        blueprint.at("/cluster/nodes").valueStream(),
                        blueprint
                                .path("hosts")
                                .valueStream()
                                .filter(host -> host.path("site").asString("").equals(primary)))
                .map(host -> new Host(
                        host.path("name").asString(),
                        Quantities.parse(host.path("memory").asString()),
                        host.path("cores").asDouble(0),
                        vms().filter(vm -> vm.path("on").equals(host.path("name")))
                                .map(vm -> Quantities.parse(vm.path("memory").asString()))
                                .toList()))
                .toList();
    }

    /// Returns the memory of the replicas on each host of the second site that has any.
    List<List<Double>> replicasBySecondSiteHost() {
        String primary = blueprint.at("/sites/0").asString("");
        return blueprint
                .path("hosts")
                .valueStream()
                .filter(host -> !host.path("site").asString("").equals(primary))
                .map(host -> vms().filter(vm -> vm.at("/replication/to").equals(host.path("name")))
                        .map(vm -> Quantities.parse(vm.path("memory").asString()))
                        .toList())
                .filter(replicas -> !replicas.isEmpty())
                .toList();
    }
}
