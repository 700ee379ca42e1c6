package io.faultline.precondition;

import io.faultline.connectivity.Connectivity;
import io.faultline.fabric.HostId;
import io.faultline.fabric.MigrationAuthentication;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.host.ComputerAccount;
import io.faultline.fabric.host.Delegation;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import java.util.Optional;

/// Whether the source of a move may speak to the destination in the administrator's name
/// (`06_live_migration/authentication`). Nodes of one cluster are not asked: their cluster vouches for them.
public final class MigrationLogon {
    private static final String NO_CREDENTIALS = "0x8009030E";

    private MigrationLogon() {}

    /// Why the source gets no ticket for the destination.
    public enum Gap {
        NONE("Allowed", "The source host can delegate the administrator's credentials."),
        ONE_CLUSTER("Not asked", "Both hosts are nodes of the same cluster, so no delegation is required."),
        NO_COMMON_DOMAIN("NoCommonDomain", "The hosts are not in the same domain or in trusted domains."),
        NOT_SIGNED_IN("SignInAtSource", "CredSSP: the administrator is not signed in to the source host."),
        CREDENTIAL_GUARD(
                "CredentialGuard", "CredSSP: Credential Guard on the source host blocks credential delegation."),
        NOT_DELEGATED(
                "NotDelegated",
                "Kerberos: the source computer account is not trusted for delegation to the migration service on the destination."),
        NO_CIFS(
                "CifsNotDelegated",
                "Kerberos: storage is included, but the source computer account is not trusted for delegation to cifs on the destination."),
        KERBEROS_ONLY(
                "ProtocolTransition",
                "Kerberos: on Windows Server 2016 and later, delegation must be set to “Use any authentication protocol”."),
        OLD_TICKET(
                "OldTicket",
                "Kerberos: delegation is configured, but the source host still has a ticket from before the change.");

        private final String reason;
        private final String words;

        Gap(String reason, String words) {
            this.reason = reason;
            this.words = words;
        }

        public boolean isOpen() {
            return this == NONE || this == ONE_CLUSTER;
        }

        /// One stable word for programs.
        public String reason() {
            return reason;
        }

        /// One sentence for people.
        public String words() {
            return words;
        }
    }

    /// @param disks whether disks go along
    public static Gap gap(FabricState state, HostId from, HostId to, boolean disks) {
        if (Connectivity.isOneCluster(state, from, to)) {
            return Gap.ONE_CLUSTER;
        }
        if (!state.directory().shareDomain(from, to)) {
            return Gap.NO_COMMON_DOMAIN;
        }
        return usesKerberos(state, from) ? kerberos(state, from, to, disks) : credSsp(state, from);
    }

    /// The source decides; what the destination is set to is not asked (ledger `migration.source-decides`).
    private static boolean usesKerberos(FabricState state, HostId from) {
        return state.host(from).software().hyperV().migration().authentication() == MigrationAuthentication.KERBEROS;
    }

    private static Gap credSsp(FabricState state, HostId from) {
        if (!state.directory().session().isSignedInAt(from)) {
            return Gap.NOT_SIGNED_IN;
        }
        return isGuarded(state, from) ? Gap.CREDENTIAL_GUARD : Gap.NONE;
    }

    /// Whoever signed in at the source has tickets of their own, and nobody delegates
    /// (`06_live_migration/Kerberos, signed in at the source itself`).
    private static Gap kerberos(FabricState state, HostId from, HostId to, boolean disks) {
        if (state.directory().session().isSignedInAt(from)) {
            return Gap.NONE;
        }
        ComputerAccount account = state.directory().account(from);
        boolean any = state.host(from).windows().needsProtocolTransition();
        Gap now = kerberos(account.known(), to.name(), disks, any);
        boolean waits =
                !now.isOpen() && kerberos(account.set(), to.name(), disks, any).isOpen();
        return waits ? Gap.OLD_TICKET : now;
    }

    private static Gap kerberos(Delegation delegation, String to, boolean disks, boolean any) {
        if (!delegation.names(Delegation.MIGRATION, to)) {
            return Gap.NOT_DELEGATED;
        }
        if (disks && !delegation.names(Delegation.CIFS, to)) {
            return Gap.NO_CIFS;
        }
        return any && !delegation.anyProtocol() ? Gap.KERBEROS_ONLY : Gap.NONE;
    }

    /// A share that is written on the administrator's behalf asks for the same, whoever the host is with: a sign-in
    /// there, or cifs of the file server on the host's account.
    public static Optional<Refusal> share(FabricState state, HostId host, Volume volume) {
        ComputerAccount account = state.directory().account(host);
        boolean any = !state.host(host).windows().needsProtocolTransition()
                || account.known().anyProtocol();
        boolean may = !volume.share()
                || account.known().isAllowedBy(volume.storage())
                || state.directory().session().isSignedInAt(host)
                        && (state.directory().session().remote() == null || !isGuarded(state, host))
                || any && account.known().names(Delegation.CIFS, volume.storage());
        return may
                ? Optional.empty()
                : Optional.of(Refusal.of(
                        NO_CREDENTIALS,
                        "ShareNotDelegated",
                        host + " failed to create a file on '" + path(volume)
                                + "': No credentials are available in the security package (0x8009030E)",
                        "",
                        ""));
    }

    /// `\\FS1\VMs`
    public static String path(Volume volume) {
        return "\\\\" + volume.storage() + "\\" + volume.id();
    }

    /// On from the start with Windows Server 2025, unless it was set otherwise.
    public static boolean isGuarded(FabricState state, HostId host) {
        Boolean since = state.directory().account(host).guarded();
        return since == null ? state.host(host).windows().guardsCredentials() : since;
    }

    /// The answer of the product is one and the same, whatever is missing; the cause stands in the reason alone.
    static Optional<Refusal> refusal(FabricState state, HostId from, HostId to, boolean disks) {
        Gap gap = gap(state, from, to, disks);
        if (gap == Gap.NO_COMMON_DOMAIN) {
            return Optional.of(
                    new Refusal(
                            gap.reason(),
                            gap.reason(),
                            "Virtual machine migration operation failed at migration source. " + from + " ("
                                    + state.directory().domainOf(from) + ") and " + to + " ("
                                    + state.directory().domainOf(to)
                                    + ") are not in the same domain or in trusted domains. Use Export-VM and Import-VM instead."));
        }
        return gap.isOpen()
                ? Optional.empty()
                : Optional.of(Refusal.of(
                        NO_CREDENTIALS,
                        gap.reason(),
                        "Virtual machine migration operation failed at migration source. Failed to establish a connection with host '"
                                + to + "': No credentials are available in the security package (0x8009030E)",
                        "",
                        ""));
    }

    /// Refuses a live migration between nodes without a common domain. From Windows Server 2025 on, they authenticate
    /// with certificates.
    static Optional<Refusal> clusterRefusal(FabricState state, HostId from, HostId to) {
        boolean certificates = state.host(from).windows().isAtLeast(WindowsVersion.WS2025)
                && state.host(to).windows().isAtLeast(WindowsVersion.WS2025);
        if (certificates || from.equals(to) || state.directory().shareDomain(from, to)) {
            return Optional.empty();
        }
        String reason = Gap.NO_COMMON_DOMAIN.reason();
        return Optional.of(new Refusal(
                reason,
                reason,
                "Live migration in a workgroup or multi-domain cluster requires Windows Server 2025. " + from + " and "
                        + to + " are not in the same domain. Use a quick migration instead."));
    }
}
