package io.faultline.simulation.host;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.fabric.command.DirectoryCommand.JoinDomain;
import io.faultline.fabric.event.DirectoryEvent.DomainJoined;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.host.Directory;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Turn;
import io.faultline.simulation.vm.Hardware;

/// Joins a host to a domain or a workgroup, with effect from its next start (ledger `host.domain-join`).
final class DomainJoin {
    private DomainJoin() {}

    static void decide(JoinDomain c, Turn<FabricState, Event, Timer> turn) {
        if (!Hardware.answers(c.host(), c.host(), turn)) {
            return;
        }
        Directory directory = turn.state().directory();
        if (directory.nextDomainOf(c.host()).equalsIgnoreCase(c.domain())) {
            refuse(
                    turn,
                    c.host(),
                    "AddComputerToSameDomain",
                    "AlreadyInDomain",
                    "Cannot add computer '" + c.host() + "' to '" + c.domain() + "' because it is already a member.");
        } else if (!exists(directory, c.domain())) {
            refuse(
                    turn,
                    c.host(),
                    "0x8007054B",
                    "NoSuchDomain",
                    "The specified domain either does not exist or could not be contacted: '" + c.domain()
                            + "'. The default domain in this simulator is " + Directory.DOMAIN + ".");
        } else if (turn.state().isNode(c.host())) {
            refuse(
                    turn,
                    c.host(),
                    "NotModelled",
                    "NotModelled",
                    "Changing the domain of a cluster node is not supported in this simulator.");
        } else {
            turn.emit(new DomainJoined(c.host(), c.domain()));
            if (c.restart()) {
                HostLife.restart(c.host(), turn);
            }
        }
    }

    private static boolean exists(Directory directory, String domain) {
        return domain.equalsIgnoreCase(Directory.DOMAIN)
                || domain.equalsIgnoreCase(Directory.WORKGROUP)
                || directory.outsiders().stream().anyMatch(one -> one.domain().equalsIgnoreCase(domain));
    }
}
