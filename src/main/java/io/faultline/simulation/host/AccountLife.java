package io.faultline.simulation.host;

import static io.faultline.simulation.support.Reaction.watch;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.command.DirectoryCommand.*;
import io.faultline.fabric.event.AccessEvent;
import io.faultline.fabric.event.ClusterEvent.NodeRestarted;
import io.faultline.fabric.event.DirectoryEvent;
import io.faultline.fabric.event.DirectoryEvent.*;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent.VmSaved;
import io.faultline.fabric.host.ComputerAccount;
import io.faultline.fabric.host.Session;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Turn;
import io.faultline.simulation.support.Reaction;
import io.faultline.simulation.vm.Hardware;
import java.util.ArrayList;
import java.util.List;

/// Accounts of hosts are changed in Active Directory, which always answers; where the administrator is signed in.
///
/// ```
/// account changed ──► 15 min, klist purge or a restart of the host ──► its tickets are new, and the change counts
/// ```
public final class AccountLife {
    /// Of a host that goes down it is told first that its node restarts and its VMs are saved.
    public static final List<Reaction> REACTIONS =
            List.of(watch((e, turn) -> endSessions(turn), HostEvent.class, NodeRestarted.class, VmSaved.class));

    private AccountLife() {}

    public static void decide(DirectoryCommand command, Turn<FabricState, Event, Timer> turn) {
        switch (command) {
            case SetDelegation c -> set(c, turn);
            case SetProtocolTransition c -> {
                turn.emit(new ProtocolTransitionSet(c.host(), c.on()));
                wait(c.host(), turn);
            }
            case DirectoryCommand.SetSmbDelegation c -> {
                turn.emit(new DirectoryEvent.SmbDelegationSet(c.host(), c.server(), c.allowed()));
                wait(c.host(), turn);
            }
            case DirectoryCommand.ChangeFeatures c -> FeatureInstallation.decide(c, turn);
            case DirectoryCommand.SetRegistryValue c -> RegistryEditing.set(c.value(), turn);
            case DirectoryCommand.RemoveRegistryValue c -> RegistryEditing.remove(c, turn);
            case DirectoryCommand.JoinDomain c -> DomainJoin.decide(c, turn);
            case DirectoryCommand.ChangeClusterAccount c -> ClusterAccounts.change(c, turn);
            case DirectoryCommand.RepairClusterAccount c -> ClusterAccounts.repair(c.cluster(), turn);
            case DirectoryCommand.SetFirewallRule(var rule) -> {
                if (Hardware.answers(rule.host(), rule.host(), turn)) {
                    turn.emit(new AccessEvent.FirewallRuleSet(rule));
                }
            }
            case DirectoryCommand.SetClusterShareAccess c -> ClusterAccounts.setShareAccess(c, turn);
            case DirectoryCommand.RequestCertificate _ -> CertificateEnrollment.request(turn);
            case DirectoryCommand.SelectCertificate c -> CertificateEnrollment.select(c, turn);
            case PurgeTickets c -> purge(c, turn);
            case SetCredentialGuard c -> {
                if (Hardware.answers(c.host(), c.host(), turn)) {
                    turn.emit(new CredentialGuardSet(c.host(), c.on()));
                }
            }
            case SetLogonRight c -> turn.emit(new LogonRightSet(c.host(), c.granted()));
            case EnterSession c -> enter(c, turn);
            case LeaveSession c -> leave(turn);
            case SignIn c -> signIn(c.host(), turn);
            case SignOut c -> signOut(turn);
        }
    }

    private static void set(SetDelegation c, Turn<FabricState, Event, Timer> turn) {
        List<String> now =
                new ArrayList<>(turn.state().directory().account(c.host()).set().services());
        switch (c.change()) {
            case ADD -> {
                c.services().forEach(service -> now.removeIf(service::equalsIgnoreCase));
                now.addAll(c.services());
            }
            case REMOVE -> {
                List<String> missing = c.services().stream()
                        .filter(service -> now.stream().noneMatch(service::equalsIgnoreCase))
                        .toList();
                if (!missing.isEmpty()) {
                    refuse(
                            turn,
                            c.host(),
                            "ADException",
                            "NoSuchValue",
                            "The specified directory service attribute or value does not exist: "
                                    + String.join(", ", missing) + ".");
                    return;
                }
                c.services().forEach(service -> now.removeIf(service::equalsIgnoreCase));
            }
            case REPLACE -> {
                now.clear();
                now.addAll(c.services());
            }
            case CLEAR -> now.clear();
        }
        turn.emit(new DelegationSet(c.host(), now));
        wait(c.host(), turn);
    }

    private static void purge(PurgeTickets c, Turn<FabricState, Event, Timer> turn) {
        HostId host = c.host() == null ? turn.state().directory().session().here() : c.host();
        if (host == null) {
            refuse(
                    turn,
                    Session.MANAGEMENT,
                    Refusal.unsupported(
                                    "NotOnAHost",
                                    "Purging the Kerberos tickets of " + Session.MANAGEMENT,
                                    "Use Enter-PSSession to connect to the source host of the live migration first.")
                            .withCode("TicketsOfNobody"));
        } else if (Hardware.answers(host, host, turn)) {
            turn.emit(new TicketsRenewed(host));
        }
    }

    private static void wait(HostId host, Turn<FabricState, Event, Timer> turn) {
        int changes = turn.state().directory().account(host).changes();
        turn.after(ComputerAccount.TICKET, new Timer.TicketsExpire(host, changes));
    }

    public static void expire(Timer.TicketsExpire timer, Turn<FabricState, Event, Timer> turn) {
        turn.emit(new TicketsRenewed(timer.host()));
    }

    public static boolean isStale(FabricState state, Timer.TicketsExpire timer) {
        ComputerAccount account = state.directory().account(timer.host());
        return account.changes() != timer.changes() || !account.isWaiting();
    }

    private static void enter(EnterSession c, Turn<FabricState, Event, Timer> turn) {
        if (turn.state().directory().session().remote() != null) {
            refuse(
                    turn,
                    c.host(),
                    "SessionInside",
                    "AlreadyInASession",
                    "You are currently in a Windows PowerShell PSSession and cannot use the Enter-PSSession cmdlet to"
                            + " enter another PSSession.");
        } else if (isThere(c.host(), turn)) {
            turn.emit(new SessionEntered(c.host(), c.credSsp()));
        }
    }

    private static void leave(Turn<FabricState, Event, Timer> turn) {
        HostId remote = turn.state().directory().session().remote();
        if (remote == null) {
            refuse(turn, "session", "NoSession", "NotInASession", "There is no remote session to exit.");
        } else {
            turn.emit(new SessionLeft(remote));
        }
    }

    private static void signIn(HostId host, Turn<FabricState, Event, Timer> turn) {
        Session session = turn.state().directory().session();
        if (session.remote() != null) {
            refuse(
                    turn,
                    host,
                    "NoDesktop",
                    "NoDesktop",
                    "Remote Desktop (mstsc) cannot be started from a remote PowerShell session. Run Exit-PSSession first.");
        } else if (host.equals(session.desk())) {
            refuse(turn, host, "AlreadyThere", "AlreadySignedIn", "You are already signed in to " + host + ".");
        } else if (isThere(host, turn)) {
            turn.emit(new SignedIn(host));
        }
    }

    private static void signOut(Turn<FabricState, Event, Timer> turn) {
        HostId desk = turn.state().directory().session().desk();
        if (desk == null) {
            refuse(
                    turn,
                    Session.MANAGEMENT,
                    "NotSignedIn",
                    "NotSignedIn",
                    "You are on the management computer " + Session.MANAGEMENT
                            + ". There is no Remote Desktop session to sign out of.");
        } else {
            turn.emit(new SignedOut(desk));
        }
    }

    private static boolean isThere(HostId host, Turn<FabricState, Event, Timer> turn) {
        if (turn.state().host(host).isRunning()) {
            return true;
        }
        refuse(
                turn,
                host,
                "WinRMOperationTimeout",
                "HostNotRunning",
                "Connecting to remote server " + host + " failed: the server is not responding.");
        return false;
    }

    /// Whatever happened: nobody stays at a host that fell silent.
    private static void endSessions(Turn<FabricState, Event, Timer> turn) {
        Session session = turn.state().directory().session();
        HostId remote = session.remote();
        HostId desk = session.desk();
        if (remote != null && !turn.state().host(remote).isRunning()) {
            turn.emit(new SessionLost(remote));
        }
        if (desk != null && !desk.equals(remote) && !turn.state().host(desk).isRunning()) {
            turn.emit(new SessionLost(desk));
        }
    }
}
