package io.faultline.planning.whatif.quorum;

import io.faultline.advisor.FieldType;
import io.faultline.advisor.QuantityParser;
import io.faultline.advisor.ScenarioField;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfOption.Choice;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.quorum.FailureStep.Part;
import io.faultline.planning.whatif.quorum.QuorumCase.Storage;
import io.faultline.planning.whatif.quorum.QuorumCase.WitnessLocation;
import io.faultline.source.ProblemException;
import io.faultline.spaces.Resiliency;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The options of the quorum question, and how they are read. Options that do not apply to a cluster are ignored.
public final class QuorumOptions {

    public static final int MOST_NODES = 64;

    public static final WhatIfOption NODES =
            WhatIfOption.text("nodes", "Nodes in room A", "Nodes in room A, or in the only room, such as 2.");
    public static final WhatIfOption NODES_B =
            WhatIfOption.text("nodes-b", "Nodes in room B", "Nodes in a second room or site, such as 2.");
    public static final WhatIfOption WITNESS = WhatIfOption.choice(
                    "witness",
                    "Witness type",
                    "The witness. Omit it to ask which one to use.",
                    new Choice("none", "No witness"),
                    new Choice("disk", "Disk witness"),
                    new Choice("file-share", "File share witness"),
                    new Choice("cloud", "Cloud witness"))
            .withSynonyms("none", "no", "NodeMajority")
            .withSynonyms("disk", "NodeAndDiskMajority")
            .withSynonyms("file-share", "FSW", "NodeAndFileShareMajority");
    public static final WhatIfOption WITNESS_LOCATION = WhatIfOption.choice(
            "witness-location",
            "Witness location",
            "Where a file share or disk witness is; cluster means on one of its nodes or VMs.",
            new Choice("room-a", "Room A"),
            new Choice("room-b", "Room B"),
            new Choice("third", "Third location"),
            new Choice("cluster", "On a node or VM of the cluster"));
    public static final WhatIfOption STORAGE = WhatIfOption.choice(
                    "storage",
                    "Storage",
                    "Shared storage, or Storage Spaces Direct with its pool quorum.",
                    new Choice("san", "SAN"),
                    new Choice("s2d", "S2D"))
            .withSynonyms("s2d", "Storage Spaces Direct")
            .withSynonyms("san", "shared", "shared storage");
    public static final WhatIfOption SAN_LOCATION = WhatIfOption.choice(
            "san-location",
            "SAN location",
            "Where the SAN of a cluster in two rooms is.",
            new Choice("both", "Both rooms, synchronous"),
            new Choice("room-a", "Room A"),
            new Choice("room-b", "Room B"));
    public static final WhatIfOption RESILIENCY = WhatIfOption.choice(
            "resiliency",
            "Resiliency",
            "The resiliency of the S2D volumes; by default, the usual mirror.",
            Stream.of(Resiliency.values())
                    .map(type -> new Choice(key(type), Phrases.upperFirst(type.toString())))
                    .toArray(Choice[]::new));
    public static final WhatIfOption WINDOWS = WhatIfOption.choice(
                    "windows",
                    "Windows Server version",
                    "The version of the nodes; by default, the newest.",
                    List.of(WindowsVersion.values()).reversed().stream()
                            .map(version -> new Choice(
                                    version.toString(), version.toString().replace("R2", " R2")))
                            .toArray(Choice[]::new))
            .readLike(ScenarioField.WINDOWS);
    public static final WhatIfOption PREFERRED_SITE = WhatIfOption.choice(
            "preferred-site",
            "Preferred site",
            "The room that wins a tie without a witness (PreferredSite).",
            new Choice("room-a", "Room A"),
            new Choice("room-b", "Room B"));
    public static final WhatIfOption NO_VOTE =
            WhatIfOption.text("no-vote", "Nodes without a vote", "Nodes with a NodeWeight of 0, such as HV03+HV04.");
    public static final WhatIfOption FAIL = WhatIfOption.list(
            "fail",
            "Failures",
            "What fails at once, such as HV01+witness, room-a or link. Repeat it for a later failure.");

    static final List<WhatIfOption> ALL = List.of(
            NODES,
            NODES_B,
            WITNESS,
            WITNESS_LOCATION,
            STORAGE,
            SAN_LOCATION,
            RESILIENCY,
            WINDOWS,
            PREFERRED_SITE,
            NO_VOTE,
            FAIL);

    private QuorumOptions() {}

    /// Returns the entered cluster. Without a witness type it has none, unless another value refers to a witness.
    ///
    /// @throws ProblemException for a bad value
    public static QuorumCase readCluster(WhatIfValues values) {
        values.validateSize();
        int nodesB = readCount(NODES_B, values, 0).orElse(0);
        int nodesA = readCount(NODES, values, 1).orElse(nodesB > 0 ? nodesB : 2);
        if (nodesA + nodesB > MOST_NODES) {
            throw ProblemException.of(NODES_B.problem(
                    String.valueOf(nodesB),
                    nodesA + " + " + nodesB + " nodes are more than the " + MOST_NODES + " that a cluster supports.",
                    "Enter the nodes of one cluster."));
        }
        Storage storage = readStorage(values, nodesB > 0);
        WindowsVersion windows = read(WINDOWS, values, WindowsVersion.values(), WindowsVersion::toString)
                .orElse(WindowsVersion.WS2025);
        Optional<Witness.Kind> witness = WITNESS.readChoice(values).isPresent()
                ? read(WITNESS, values, Witness.Kind.values(), QuorumOptions::key)
                : Optional.of(Witness.Kind.FILE_SHARE).filter(_ -> refersToWitness(values));
        var cluster = new QuorumCase(
                nodesA,
                nodesB,
                witness,
                readLocation(values, witness, storage, nodesB > 0),
                storage,
                Resiliency.usual(nodesA + nodesB),
                windows,
                read(PREFERRED_SITE, values, Room.values(), Room::key).filter(_ -> nodesB > 0 && windows.hasSites()),
                List.of());
        Resiliency usual = cluster.isCampus() ? Resiliency.acrossRooms(cluster.nodes()) : cluster.resiliency();
        return cluster.withNonVoting(readNonVoting(values, cluster))
                .withResiliency(read(RESILIENCY, values, Resiliency.values(), QuorumOptions::key)
                        .orElse(usual));
    }

    /// Returns the entered failures in order. What has failed does not fail again.
    ///
    /// @throws ProblemException if one names something that the cluster does not have
    public static List<FailureStep> readFailures(WhatIfValues values, QuorumCase cluster) {
        List<Part> known = Stream.concat(
                        IntStream.range(0, cluster.nodes()).mapToObj(Part::node),
                        Stream.of(Part.room(Room.A), Part.room(Room.B), Part.LINK, Part.WITNESS))
                .filter(part -> cluster.has(part) || (part.equals(Part.LINK) && cluster.nodes() > 1))
                .toList();
        Set<Part> failed = new HashSet<>();
        return values.all(FAIL).stream()
                .map(text -> new FailureStep(readParts(FAIL, text, known).stream()
                        .filter(failed::add)
                        .toList()))
                .filter(step -> !step.parts().isEmpty())
                .toList();
    }

    /// Drops the failures of parts that the cluster no longer has. Invalid values are returned as they are.
    public static WhatIfValues withoutMissingParts(WhatIfValues values) {
        try {
            QuorumCase cluster = readCluster(values);
            return values.with(
                    FAIL,
                    values.all(FAIL).stream()
                            .map(text -> new FailureStep(split(text)
                                            .flatMap(name -> Part.parse(name).stream())
                                            .filter(cluster::has)
                                            .toList())
                                    .text())
                            .toList());
        } catch (ProblemException _) {
            return values;
        }
    }

    /// Returns the value of a choice for a constant, such as `file-share`.
    static String key(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <T> Optional<T> read(
            WhatIfOption option, WhatIfValues values, T[] constants, Function<T, String> key) {
        return option.readChoice(values)
                .flatMap(choice -> Stream.of(constants)
                        .filter(constant -> key.apply(constant).equals(choice))
                        .findFirst());
    }

    private static Optional<Integer> readCount(WhatIfOption option, WhatIfValues values, int least) {
        FieldType<Integer> type = FieldType.count(least, MOST_NODES, "node", "host", "server");
        return values.get(option)
                .map(text -> QuantityParser.parse(type, text, "2")
                        .value()
                        .orElseThrow(() -> ProblemException.of(option.problem(
                                text,
                                "'" + text + "' is not a number of nodes.",
                                "Enter a whole number from " + least + " to " + MOST_NODES + "."))));
    }

    private static Storage readStorage(WhatIfValues values, boolean twoRooms) {
        Optional<Room> room = read(SAN_LOCATION, values, Room.values(), Room::key);
        if (STORAGE.readChoice(values)
                .map("s2d"::equals)
                .orElse(values.get(RESILIENCY).isPresent())) {
            return Storage.S2D;
        }
        if (!twoRooms) {
            return Storage.SAN_ROOM_A;
        }
        return room.map(only -> only == Room.A ? Storage.SAN_ROOM_A : Storage.SAN_ROOM_B)
                .orElse(Storage.SAN_BOTH);
    }

    private static boolean refersToWitness(WhatIfValues values) {
        return values.get(WITNESS_LOCATION).isPresent()
                || values.all(FAIL).stream()
                        .flatMap(QuorumOptions::split)
                        .anyMatch(name -> Part.parse(name).equals(Optional.of(Part.WITNESS)));
    }

    private static WitnessLocation readLocation(
            WhatIfValues values, Optional<Witness.Kind> witness, Storage storage, boolean twoRooms) {
        Optional<WitnessLocation> entered = read(WITNESS_LOCATION, values, WitnessLocation.values(), QuorumOptions::key)
                .map(location -> location == WitnessLocation.ROOM_B && !twoRooms ? WitnessLocation.THIRD : location);
        return switch (witness.orElse(Witness.Kind.CLOUD)) {
            case CLOUD -> WitnessLocation.THIRD;
            case FILE_SHARE -> entered.orElse(twoRooms ? WitnessLocation.THIRD : WitnessLocation.ROOM_A);
            case DISK ->
                switch (storage) {
                    case SAN_ROOM_A -> WitnessLocation.ROOM_A;
                    case SAN_ROOM_B -> WitnessLocation.ROOM_B;
                    case SAN_BOTH, S2D ->
                        entered.filter(WitnessLocation.ROOM_B::equals).orElse(WitnessLocation.ROOM_A);
                };
        };
    }

    private static List<Integer> readNonVoting(WhatIfValues values, QuorumCase cluster) {
        String text = values.get(NO_VOTE).orElse("");
        List<Part> nodes =
                IntStream.range(0, cluster.nodes()).mapToObj(Part::node).toList();
        List<Integer> named = new FailureStep(readParts(NO_VOTE, text, nodes))
                .parts().stream().map(Part::index).toList();
        if (named.size() == nodes.size()) {
            throw ProblemException.of(
                    NO_VOTE.problem(text, "No node would have a vote.", "Leave at least one node out."));
        }
        return named;
    }

    private static List<Part> readParts(WhatIfOption option, String text, List<Part> known) {
        return split(text)
                .map(name -> Part.parse(name)
                        .filter(known::contains)
                        .orElseThrow(() -> ProblemException.of(
                                option.problem(name, "This cluster has no '" + name + "'.", suggest(name, known)))))
                .toList();
    }

    private static String suggest(String name, List<Part> known) {
        boolean needsRoomB = Part.parse(name).equals(Optional.of(Part.room(Room.B)));
        return needsRoomB && known.contains(Part.room(Room.A))
                ? "Enter the nodes in room B."
                : "Valid values: " + names(known) + ".";
    }

    private static String names(List<Part> parts) {
        long nodes = parts.stream()
                .filter(part -> part.kind() == FailureStep.Kind.NODE)
                .count();
        String range = QuorumCase.nodeName(0) + (nodes > 1 ? " to " + QuorumCase.nodeName((int) nodes - 1) : "");
        return String.join(
                ", ",
                Stream.concat(Stream.of(range), parts.stream().skip(nodes).map(Part::key))
                        .toList());
    }

    /// A `+` that is typed into a link arrives as a space.
    private static Stream<String> split(String text) {
        return Stream.of(text.replaceAll("(?i)\\b(room|site|node) +", "$1-")
                        .replaceAll("(?i)\\b(?:and|the) (?=\\w)", "")
                        .split("[+,\\s]+", -1))
                .filter(name -> !name.isEmpty());
    }
}
