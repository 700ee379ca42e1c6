package io.faultline.simulation.resource;

import io.faultline.connectivity.Addresses;
import io.faultline.connectivity.ClusterResource;
import io.faultline.connectivity.Computer;
import io.faultline.connectivity.NameDirectory;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.cluster.PrivateProperty;
import io.faultline.fabric.cluster.ResourceSettings;
import io.faultline.fabric.cluster.ResourceState;
import io.faultline.fabric.cluster.ResourceType;
import io.faultline.fabric.event.ResourceEvent;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.vm.GuestNetwork;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks and sets the private properties of IP addresses and network names.
record PrivateProperties(ResourceContext context) {
    static final Refusal NO_NETWORK = new Refusal(
            "0x800713AB", "ClusterNetworkNotAvailable", "A cluster network is not available for this operation.");

    private static final Pattern COMPUTER_NAME = Pattern.compile("(?!\\d+$)[A-Za-z0-9][A-Za-z0-9_-]{0,14}");

    void set(ClusterResource resource, List<PrivateProperty.Value> values) {
        for (PrivateProperty.Value value : values) {
            Optional<Refusal> refusal = check(resource, value.property(), value.text());
            if (refusal.isPresent()) {
                context.reject(refusal.get());
                return;
            }
        }
        for (PrivateProperty.Value value : values) {
            String text = value.property() == PrivateProperty.NETWORK
                    ? network(value.text()).orElseThrow().id().name()
                    : value.text();
            context.emit(new ResourceEvent.PrivatePropertySet(context.id(), resource.name(), value.property(), text));
        }
    }

    private Optional<Refusal> check(ClusterResource resource, PrivateProperty property, String text) {
        ResourceSettings settings = context.table().get(resource.id());
        if (property.type() != resource.type()) {
            return invalid("'" + resource.name() + "' has no private property " + property);
        } else if (property.isNumber()
                && !(text.matches("0|[1-9]\\d{0,9}") && Long.parseLong(text) <= property.maximum())) {
            return invalid(property + " must be 0 to " + property.maximum() + ", not '" + text + "'");
        } else if (isIdentity(property) && !text.equalsIgnoreCase(current(settings, property))) {
            if (resource.core() != null) {
                return unsupported("Changing " + property + " of '" + resource.name() + "'");
            } else if (settings.status() == ResourceState.ONLINE) {
                return unsupported("Changing " + property + " while '" + resource.name() + "' is online");
            }
        }
        return switch (property) {
            case NETWORK ->
                network(text).isPresent()
                        ? Optional.empty()
                        : Optional.of(new Refusal(
                                "0x800713B5",
                                "ClusterNetworkNotFound",
                                "The cluster network was not found: '" + text + "'."));
            case ADDRESS, SUBNET_MASK ->
                GuestNetwork.isAddress(text) ? Optional.empty() : invalid("'" + text + "' is not an IPv4 address");
            case NAME, DNS_NAME -> checkSyntax(text);
            case ENABLE_DHCP, HOST_RECORD_TTL, REGISTER_ALL_PROVIDERS_IP, PUBLISH_PTR_RECORDS -> Optional.empty();
        };
    }

    /// Windows would apply such a change at the next start of the resource.
    private static boolean isIdentity(PrivateProperty property) {
        return property.type() == ResourceType.IP_ADDRESS
                || property == PrivateProperty.NAME
                || property == PrivateProperty.DNS_NAME;
    }

    private static String current(ResourceSettings settings, PrivateProperty property) {
        return property.type() == ResourceType.NETWORK_NAME ? settings.dnsName() : settings.get(property);
    }

    private Optional<Network> network(String name) {
        return context.state().networks(context.cluster().id()).stream()
                .filter(network -> network.isCalled(name))
                .findFirst();
    }

    private static Optional<Refusal> checkSyntax(String name) {
        return COMPUTER_NAME.matcher(name).matches()
                ? Optional.empty()
                : invalid("'" + name + "' is not a computer name of 1 to 15 letters, digits and hyphens");
    }

    /// Checks that a name can come online: it is valid, and no other computer has it.
    Optional<Refusal> checkComputerName(String name) {
        boolean taken = NameDirectory.find(context.state(), name).isPresent()
                || online().anyMatch(other -> other.dnsName().equalsIgnoreCase(name));
        return checkSyntax(name)
                .or(() -> taken
                        ? Optional.of(new Refusal(
                                "0x80070034",
                                "DuplicateName",
                                "A duplicate name exists on the network: '" + name + "'."))
                        : Optional.empty());
    }

    /// Checks that a static address can come online: it is in a cluster network, and no other computer has it.
    Optional<Refusal> checkAddress(String address) {
        if (context.state().networks().stream().noneMatch(network -> network.holds(address))) {
            return Optional.of(new Refusal(
                    "0x800713B5",
                    "ClusterNetworkNotFound",
                    "The cluster network was not found: no network contains the address " + address + "."));
        }
        boolean taken = !(Addresses.at(context.state(), address) instanceof Computer.Nobody)
                || online().anyMatch(other ->
                        !other.usesDhcp() && other.get(PrivateProperty.ADDRESS).equals(address));
        return taken
                ? Optional.of(new Refusal(
                        "0x800713C1", "AddressInUse", "The cluster IP address is already in use: " + address + "."))
                : Optional.empty();
    }

    private Stream<ResourceSettings> online() {
        return context.state().clusters().stream()
                .flatMap(cluster -> cluster.rules().resources().added().stream())
                .filter(entry -> entry.status() == ResourceState.ONLINE);
    }

    private static Optional<Refusal> invalid(String problem) {
        return Optional.of(
                new Refusal("0x80070057", "InvalidParameter", "The parameter is incorrect: " + problem + "."));
    }

    private static Optional<Refusal> unsupported(String operation) {
        return Optional.of(
                new Refusal("NotModelled", "NotModelled", operation + " is not supported in this simulator."));
    }
}
