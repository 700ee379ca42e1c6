package io.faultline.planning.whatif.quorum;

import io.faultline.fabric.Witness;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.whatif.quorum.QuorumCase.WitnessLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Says what distinguishes the better cluster from the entered one, and why.
///
/// @param types the witness types to offer, the preferred one first
record QuorumAdvice(QuorumCase entered, QuorumCase better, List<Witness.Kind> types) {

    boolean changesAnything() {
        return !better.equals(entered);
    }

    boolean changesWitness() {
        return !better.witness().equals(entered.witness()) || better.witnessLocation() != entered.witnessLocation();
    }

    boolean changesOnlyWitness() {
        return changesWitness() && !changesVotes() && better.storage() == entered.storage();
    }

    /// Returns all changes as one imperative clause; empty if there are none.
    String actions() {
        List<String> actions = new ArrayList<>();
        if (changesWitness()) {
            actions.add(witnessAction());
        }
        if (changesVotes()) {
            String how = changesWitness() ? "" : " (NodeWeight 0 on " + nonVoting() + ")";
            actions.add(better.nonVoting().isEmpty() ? "give every node a vote" : "give both rooms equal votes" + how);
        }
        if (better.storage() != entered.storage()) {
            actions.add("replicate the SAN to " + (entered.storage().hasSanIn(Room.A) ? Room.B : Room.A).label());
        }
        return actions.size() == 2 ? String.join(", and ", actions) : Phrases.list(actions);
    }

    /// Returns `a cloud witness or a file share in a third location`.
    String choices() {
        return choices(types);
    }

    /// Returns `a cloud witness, or else a file share or a shared disk`, in the order of preference.
    String rankedChoices() {
        if (types.size() < 2) {
            return choices();
        }
        return choices(types.subList(0, 1)) + ", or else "
                + types.stream()
                        .skip(1)
                        .map(kind -> switch (kind) {
                            case CLOUD -> "a cloud witness";
                            case DISK -> "a shared disk";
                            case FILE_SHARE -> "a file share outside the cluster";
                        })
                        .collect(Collectors.joining(" or "));
    }

    /// Returns the column title of a cluster, from its witness.
    static String title(QuorumCase cluster) {
        if (cluster.witness().isEmpty()) {
            return "No witness";
        }
        Witness.Kind kind = cluster.witness().get();
        if (cluster.witnessLocation() == WitnessLocation.CLUSTER) {
            return "Witness on " + QuorumCase.nodeName(0);
        }
        if (kind != Witness.Kind.FILE_SHARE || !cluster.hasTwoRooms()) {
            return Phrases.upperFirst(Phrases.witness(kind));
        }
        return cluster.witnessLocation()
                .room()
                .map(room -> "Witness in " + room.label())
                .orElse("Third location");
    }

    /// Returns the column title of the better cluster, from what it changes.
    String betterTitle() {
        List<String> changes = new ArrayList<>();
        if (changesWitness()) {
            changes.add(Phrases.lowerFirst(title(better)));
        }
        if (changesVotes()) {
            changes.add(better.nonVoting().isEmpty() ? "all nodes vote" : "equal votes");
        }
        if (better.storage() != entered.storage()) {
            changes.add("SAN in both rooms");
        }
        return Phrases.upperFirst(String.join(", ", changes));
    }

    /// Returns why a witness matters here, or why the votes do if the witness is right.
    String purpose() {
        if (!changesWitness() && changesVotes() && !better.nonVoting().isEmpty()) {
            return "Either room can fail only if both have equal votes: add nodes, or set NodeWeight to 0 on "
                    + nonVoting() + ", which tolerates fewer node failures.";
        }
        if (entered.hasTwoRooms()) {
            return "Only a witness outside both rooms lets either room keep a majority when the other fails.";
        }
        return entered.nodes() - entered.nonVoting().size() > 2
                ? "The witness breaks a tie when an even number of nodes is up. It is essential once only two remain."
                : "The witness breaks a tie between an even number of nodes, so it must not fail with a node.";
    }

    /// Returns what else the choice needs, and what speaks for each type.
    List<String> details() {
        List<String> sentences = new ArrayList<>();
        if (changesWitness() && changesVotes() && !better.nonVoting().isEmpty()) {
            sentences.add("Both rooms need equal votes: add nodes, or set NodeWeight to 0 on " + nonVoting() + ".");
        }
        if (entered.isPooled() && entered.nodes() == 4 && entered.witness().isEmpty()) {
            sentences.add("Microsoft counts on a pool of four surviving a second node failure only with a witness.");
        }
        types.forEach(kind -> sentences.add(merit(kind)));
        return List.copyOf(sentences);
    }

    private String merit(Witness.Kind kind) {
        return switch (kind) {
            case CLOUD -> "A cloud witness needs no server, only an Azure storage account and internet access.";
            case DISK -> "A disk witness on the SAN also keeps a copy of the cluster database.";
            case FILE_SHARE ->
                entered.hasTwoRooms()
                        ? "A file share works as well in a third room or site that has its own path from each room."
                        : "A file share works as well on any server or NAS outside the cluster, but not on DFS.";
        };
    }

    private boolean changesVotes() {
        return !better.nonVoting().equals(entered.nonVoting());
    }

    private String witnessAction() {
        if (!better.witness().equals(entered.witness())) {
            return (entered.witness().isEmpty() ? "add " : "use ") + choices();
        }
        List<Witness.Kind> others =
                types.stream().filter(kind -> kind != Witness.Kind.FILE_SHARE).toList();
        return "move the witness to " + (entered.hasTwoRooms() ? "a third location" : "another server")
                + (others.isEmpty() || !changesOnlyWitness() ? "" : ", or use " + choices(others));
    }

    private String choices(List<Witness.Kind> kinds) {
        // The file share comes last, so that its location is not read as that of the others.
        List<String> names = kinds.stream()
                .filter(kind -> kind != Witness.Kind.FILE_SHARE)
                .map(kind -> "a " + Phrases.witness(kind))
                .collect(Collectors.toCollection(ArrayList::new));
        if (kinds.contains(Witness.Kind.FILE_SHARE)) {
            names.add("a file share " + (entered.hasTwoRooms() ? "in a third location" : "outside the cluster"));
        }
        String last = names.isEmpty() ? "a witness" : names.removeLast();
        return names.isEmpty() ? last : String.join(", ", names) + " or " + last;
    }

    private String nonVoting() {
        List<String> names =
                better.nonVoting().stream().map(QuorumCase::nodeName).toList();
        return names.size() > 2 ? names.getFirst() + " to " + names.getLast() : String.join(" and ", names);
    }
}
