package io.faultline.advisor.drools;

import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignLimits;
import io.faultline.advisor.facts.DesignThresholds;
import io.faultline.advisor.network.SwitchUplinks;
import io.faultline.source.Problem;
import io.faultline.source.YamlEntry;
import io.faultline.source.YamlNode;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Facts as the suite of a rule writes them: `- LostNode: { node: HV01, needs: 2048, free: 1024 }`. For rules about a
/// running fabric, which no scenario can describe. A field that is left out is no, 0, empty, or the first of its words,
/// so that a suite outlives a fact that gets another field.
public final class FactText {

    private static final List<Class<?>> KINDS = Stream.concat(
                    Stream.concat(Arrays.stream(Fact.class.getPermittedSubclasses()), Stream.of(SwitchUplinks.class)),
                    DesignFact.recordTypes().stream())
            .filter(kind -> kind.isRecord() && kind != DesignLimits.class && kind != DesignThresholds.class)
            .filter(kind -> DesignFact.class.isAssignableFrom(kind)
                    || Stream.of(kind.getRecordComponents()).allMatch(one -> isPlain(one.getType())))
            .collect(Collectors.toUnmodifiableList());

    private FactText() {}

    /// Whether it comes of a running fabric rather than of a scenario.
    public static boolean isOfFabric(Fact fact) {
        return switch (fact) {
            case ClusterVotes _, NodeNow _, Machine _, LostNode _, Heartbeats _, SharedDisks _, Detection _ -> true;
            case Standing _, NodeVote _, Setting _, Parts _, Ports _, Wire _, SwitchUplinks _ -> true;
            case Priorities _, Role _, LookAlikes _, Csv _, CsvOwners _, Emptying _, Updates _ -> true;
            case NodeProcessors _, MoveNetworks _, Door _, Ties _, Shown _, Busy _, Patience _, Sending _ -> true;
            case PoolNow _, PoolFill _, PoolServer _, PoolVolume _, PoolDrive _, PoolWire _, LooseDrives _ -> true;
            case Shipped _, Backlog _, ChangesWay _, Drill _, Shortcoming _, FailedOver _, Unshipped _ -> true;
            case Receiver _, Listener _, Identity _, Broker _, PointsRoom _ -> true;
            default -> false;
        };
    }

    public static List<Fact> read(YamlNode list) {
        return list.list().stream()
                .flatMap(item -> item.entries().stream())
                .flatMap(FactText::fact)
                .toList();
    }

    private static Stream<Fact> fact(YamlEntry entry) {
        YamlNode node = entry.value();
        for (Class<?> kind : KINDS) {
            if (kind.getSimpleName().equals(entry.key())) {
                return Stream.of(record(kind, node));
            }
        }
        node.report(Problem.unknown(
                node.file(),
                entry.line(),
                "The fact",
                entry.key(),
                KINDS.stream().map(Class::getSimpleName).toList()));
        return Stream.of();
    }

    private static Fact record(Class<?> kind, YamlNode node) {
        RecordComponent[] fields = kind.getRecordComponents();
        node.onlyKeys(Arrays.stream(fields).map(RecordComponent::getName).toList());
        Object[] values = Arrays.stream(fields)
                .map(field -> node.optional(field.getName())
                        .map(DesignFact.class.isAssignableFrom(kind) ? figure(field) : value(field.getType()))
                        .orElseGet(() -> usual(field.getType())))
                .toArray();
        try {
            Constructor<?> constructor = kind.getDeclaredConstructor(
                    Arrays.stream(fields).map(RecordComponent::getType).toArray(Class<?>[]::new));
            return (Fact) Objects.requireNonNull(constructor.newInstance(values));
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(kind + " cannot be created from its record components", impossible);
        }
    }

    private static boolean isPlain(Class<?> type) {
        return type == String.class
                || type == int.class
                || type == long.class
                || type == boolean.class
                || type.isEnum();
    }

    /// Reads a figure of a design with the unit that its name ends in, or as a plain number.
    private static Function<YamlNode, Object> figure(RecordComponent field) {
        String name = field.getName();
        return node -> {
            if (field.getType() == List.class) {
                return node.list().stream().map(YamlNode::text).toList();
            }
            if (field.getType() == double.class) {
                return node.decimal();
            }
            if (field.getType() != long.class || node.text().matches("-?\\d+")) {
                return value(field.getType()).apply(node);
            }
            if (name.endsWith("PerSecond")) {
                return name.endsWith("BitsPerSecond") ? node.bitsPerSecond() : node.bytesPerSecond();
            }
            return name.endsWith("Bytes")
                    ? node.bytes()
                    : name.endsWith("Seconds") ? node.duration().toSeconds() : node.number();
        };
    }

    private static Object usual(Class<?> type) {
        if (type == List.class) {
            return List.of();
        }
        if (type == int.class || type == double.class) {
            return 0;
        }
        if (type == long.class) {
            return 0L;
        }
        if (type == boolean.class) {
            return false;
        }
        return type.isEnum() ? type.getEnumConstants()[0] : "";
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Function<YamlNode, Object> value(Class<?> type) {
        if (type == int.class) {
            return node -> (int) node.number();
        }
        if (type == long.class) {
            return YamlNode::number;
        }
        if (type == boolean.class) {
            return YamlNode::bool;
        }
        return type.isEnum() ? node -> node.oneOf((Class<Enum>) type) : YamlNode::text;
    }
}
