package io.faultline.ui.fabric.text;

import io.faultline.fabric.event.AccessEvent;
import io.faultline.fabric.event.DirectoryEvent;
import io.faultline.fabric.host.ClusterAccount;
import io.faultline.fabric.host.Session;
import io.faultline.fabric.host.WindowsFeature;
import java.util.stream.Collectors;

/// Sentences about accounts of hosts, and about where the administrator is.
final class DirectoryWords {
    private DirectoryWords() {}

    static String of(DirectoryEvent event) {
        return switch (event) {
            case DirectoryEvent.DelegationSet(var host, var services) ->
                services.isEmpty()
                        ? host + " cannot delegate credentials to any service"
                        : host + " can delegate credentials to " + String.join(", ", services);
            case DirectoryEvent.ProtocolTransitionSet(var host, boolean on) ->
                host + (on ? " can delegate with any authentication protocol" : " can delegate with Kerberos only");
            case DirectoryEvent.SmbDelegationSet(var host, String server, boolean allowed) ->
                server + (allowed ? " allows" : " no longer allows") + " delegation from " + host;
            case DirectoryEvent.TicketsRenewed(var host) -> host + " renewed its Kerberos tickets";
            case DirectoryEvent.CredentialGuardSet(var host, boolean on) ->
                host + " will have Credential Guard turned " + (on ? "on" : "off") + " after the next restart";
            case DirectoryEvent.LogonRightSet(var host, boolean granted) ->
                "Group Policy " + (granted ? "allows" : "does not allow") + " virtual machines "
                        + (granted ? "to log on as a service on " : "to log on as a service on ") + host;
            case DirectoryEvent.FeaturesChanged(var host, var features, boolean installed) ->
                host
                        + (installed ? " installed " : " removed ")
                        + features.stream().map(WindowsFeature::display).collect(Collectors.joining(", "))
                        + (features.stream().anyMatch(feature -> feature.needsRestart(installed))
                                ? " and must restart to finish"
                                : "");
            case DirectoryEvent.RegistryValueSet e -> e.host() + " has the registry value " + e.registryValue();
            case DirectoryEvent.RegistryValueRemoved e ->
                "The registry value " + e.valueName() + " was removed from " + e.host();
            case DirectoryEvent.DomainJoined(var host, String domain) ->
                host + " joined " + domain + " and must restart to finish";
            case DirectoryEvent.SessionEntered(var host, boolean credSsp) ->
                "The console entered a remote session on " + host
                        + (credSsp ? " with delegated credentials (CredSSP)" : " without delegated credentials");
            case DirectoryEvent.SessionLeft(var host) -> "The console exited the remote session on " + host;
            case DirectoryEvent.SignedIn(var host) -> "The administrator signed in to " + host;
            case DirectoryEvent.SignedOut(var host) ->
                "The administrator signed out of " + host + " and is working from " + Session.MANAGEMENT;
            case DirectoryEvent.SessionLost(var host) -> "The session on " + host + " was disconnected";
        };
    }

    static String of(AccessEvent event) {
        return switch (event) {
            case AccessEvent.ClusterAccountSet(var _, var account) ->
                "The computer account " + account.name() + " "
                        + (account.status() == ClusterAccount.Status.PRESTAGED ? "is prestaged" : account.condition());
            case AccessEvent.FirewallRuleSet(var rule) ->
                "The firewall rule '" + rule.displayName() + "' of " + rule.host() + " is "
                        + (rule.enabled() ? "enabled" : "disabled");
            case AccessEvent.ClusterShareAccessSet(var cluster, String path, boolean granted) ->
                cluster + (granted ? " was granted access to " : " lost its permission on ") + path;
            case AccessEvent.WitnessAccessLost(var cluster, boolean denied) ->
                "The witness resource of " + cluster + " failed: "
                        + (denied ? "access is denied" : "no active node can reach it");
            case AccessEvent.FormerWitnessesRepaired e ->
                "The former witness of " + e.cluster() + " is reachable again";
            case AccessEvent.CertificateIssued e -> e.host() + " received a new certificate";
        };
    }
}
