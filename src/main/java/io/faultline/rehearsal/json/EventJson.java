package io.faultline.rehearsal.json;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Placement;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.host.HostCertificate;
import io.faultline.fabric.replica.RecoveryAction;
import io.faultline.fabric.replica.RecoveryGroup;
import io.faultline.fabric.replica.RecoveryLoss;
import io.faultline.fabric.replica.RecoveryPart;
import io.faultline.fabric.replica.RecoveryPlan;
import io.faultline.fabric.replica.RecoveryStep;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.storage.VolumeTier;
import io.faultline.fabric.task.ScheduledTask;
import io.faultline.kernel.Recorded;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// An event as JSON: `{"at":10,"event":"NodeIsolated","node":"HV02","unmonitored":["APP01"]}`. The fields are those of
/// the event's record, in its order, read off the record itself, so that a new event is there without a line here. Ids
/// are names, enums the words that they print, amounts whole bytes. Public API: `schema/event.schema.json`.
public final class EventJson {
    private static final ClassValue<RecordComponent[]> FIELDS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    /// Components that only the simulator uses: transfer numbers, data placement and hints for the event log.
    private static final List<String> INTERNAL = List.of("flow", "layout", "attempted");

    private EventJson() {}

    public static ObjectNode of(Recorded<Event> recorded) {
        ObjectNode node = Json.object();
        node.set("at", Json.seconds(recorded.at()));
        node.put("event", recorded.event().name());
        return with(node, recorded.event());
    }

    private static ObjectNode fields(Record said) {
        return with(Json.object(), said);
    }

    private static ObjectNode with(ObjectNode node, Object said) {
        for (RecordComponent field : FIELDS.get(said.getClass())) {
            if (!INTERNAL.contains(field.getName())) {
                node.set(field.getName(), value(read(field, said)));
            }
        }
        return node;
    }

    static ObjectNode of(Refusal refusal) {
        ObjectNode node = Json.object()
                .put("code", refusal.code())
                .put("reason", refusal.reason())
                .put("text", refusal.text());
        refusal.figures().forEach((name, figure) -> node.set(name, Json.of(figure)));
        return node;
    }

    private static JsonNode value(@Nullable Object value) {
        return switch (value) {
            case Refusal refusal -> of(refusal);
            case Placement placement ->
                Json.object()
                        .put("node", placement.node().name())
                        .<ObjectNode>set("refusals", value(placement.refusals()))
                        .<ObjectNode>set("notes", value(placement.notes()))
                        .put("preference", placement.preference())
                        .put("groups", placement.groups())
                        .put("freeBytes", placement.freeBytes());
            case Witness witness ->
                Json.object()
                        .put("kind", witness.kind().toString())
                        .put("name", witness.name())
                        .put("online", witness.online());
            case ReplicaServer server -> ReplicaJson.server(server);
            case ReplicationSettings settings -> ReplicaJson.settings(settings);
            case HostCertificate certificate -> ReplicaJson.certificate(certificate);
            case VolumeTier of -> fields(of);
            case RecoveryPlan of -> fields(of);
            case ScheduledTask of -> fields(of);
            case RecoveryGroup of -> fields(of);
            case RecoveryAction of -> fields(of);
            case RecoveryStep of -> fields(of);
            case RecoveryPart of -> fields(of);
            case RecoveryLoss of -> fields(of);
            case Double amount -> Json.of(Math.round(amount));
            case List<?> many -> Json.of(many.stream().map(EventJson::value).toList());
            case null, default -> Json.of(value);
        };
    }

    private static @Nullable Object read(RecordComponent field, Object said) {
        try {
            return field.getAccessor().invoke(said);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("Cannot read " + field.getName() + " of " + said, failure);
        }
    }
}
