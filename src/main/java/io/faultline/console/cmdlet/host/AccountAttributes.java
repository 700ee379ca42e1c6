package io.faultline.console.cmdlet.host;

import io.faultline.connectivity.Computer;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.rows.Wildcard;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The attributes of a computer account that nothing in the simulator changes.
@NullMarked
final class AccountAttributes {
    private static final List<String> SERVICE_CLASSES = List.of(
            "HOST",
            "RestrictedKrbHost",
            "WSMAN",
            "Hyper-V Replica Service",
            "Microsoft Virtual Console Service",
            "Microsoft Virtual System Migration Service");

    private static final List<String> SUPPORTED = List.of(
            "Name",
            "DNSHostName",
            "SamAccountName",
            "Enabled",
            "DistinguishedName",
            "ObjectClass",
            "ObjectGUID",
            "ServicePrincipalNames",
            "servicePrincipalName",
            "msDS-AllowedToDelegateTo",
            "TrustedToAuthForDelegation",
            SmbDelegationCmdlets.PRINCIPALS,
            AccountControl.UNCONSTRAINED,
            AccountControl.ATTRIBUTE);

    private AccountAttributes() {}

    /// Warns of each attribute in `-Properties` that the output will lack.
    static void warnOfUnsupported(Call call) {
        for (String requested : call.texts("Properties")) {
            if (SUPPORTED.stream().noneMatch(name -> Wildcard.matches(requested, name))) {
                call.warn("The attribute '" + requested + "' is not supported in this simulator.");
            }
        }
    }

    /// Returns the names that Windows, Hyper-V and the cluster register for an account.
    static List<String> servicePrincipalNames(ComputerObject object) {
        List<String> services = switch (object.computer()) {
            case null -> List.of();
            case Computer.Server _ -> SERVICE_CLASSES;
            case Computer.ClusterName _ ->
                List.of("HOST", "MSClusterVirtualServer", "MSServerCluster", "MSServerClusterMgmtAPI");
            case Computer.Broker _ ->
                List.of(
                        "HOST",
                        "MSClusterVirtualServer",
                        "Hyper-V Replica Service",
                        "Microsoft Virtual Console Service",
                        "Microsoft Virtual System Migration Service");
            case Computer _ -> List.of("HOST", "RestrictedKrbHost", "WSMAN");
        };
        return services.stream()
                .flatMap(service -> Stream.of(object.name(), object.dnsName()).map(name -> service + "/" + name))
                .toList();
    }
}
