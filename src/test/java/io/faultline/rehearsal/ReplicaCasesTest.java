package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.rehearsal.json.RunJson;
import io.faultline.testing.ReplicaCase;
import io.faultline.testing.Scripted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What Hyper-V Replica allows, and how it stands afterwards: cases with the answers of Microsoft's pages.
class ReplicaCasesTest {
    private static final Path CASES = Path.of("src/test/resources/replica/cases.json");

    static Stream<ReplicaCase> cases() throws IOException {
        JsonNode all = JsonMapper.shared().readTree(Files.readString(CASES));
        return all.valueStream()
                .flatMap(c -> c.path("os")
                        .valueStream()
                        .map(os -> new ReplicaCase(
                                c.path("id").asString(),
                                os.asString(),
                                c.path("given"),
                                c.path("do"),
                                c.path("expect"),
                                ReplicaCase.host(c.path("at").asString("P")),
                                c.path("note").asString())));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void theAnswerIsThatOfThePages(ReplicaCase asked) {
        Run run = Scripted.of(asked.blueprint(), asked.script().toArray(String[]::new))
                .run();
        for (Map.Entry<String, JsonNode> question : asked.expected().properties()) {
            JsonNode wanted = question.getValue();
            String answer = answer(run, question.getKey(), asked);
            if (wanted.has("range")) {
                assertThat(Double.parseDouble(answer))
                        .as(question.getKey())
                        .isBetween(
                                wanted.path("range").path(0).asDouble(),
                                wanted.path("range").path(1).asDouble());
            } else {
                assertThat(answer).as(question.getKey()).isEqualTo(wanted.asString());
            }
        }
    }

    private static String answer(Run run, String question, ReplicaCase asked) {
        JsonNode state = RunJson.end(run).path("state");
        JsonNode replication = state.path("replications").path(0);
        boolean primary = replication.path("primaryServer").asString("").equals(asked.at());
        return switch (question) {
            case "result" -> run.refusals().isEmpty() ? "accepted" : "refused";
            case "last_result" -> isLastRefused(run, asked) ? "refused" : "accepted";
            case "ReplicationHealth", "ReplicationState" ->
                replication
                        .path(primary ? "primary" : "secondary")
                        .path(question)
                        .asString();
            case "recovery_points", "resync_required", "replica_disk_gb", "failover_ip_applied", "data_loss_s" ->
                replication.path(question).asString();
            case "direction" -> replication.path("primaryServer").asString().equals("HV02") ? "R to P" : "P to R";
            case "vm_running_at_R" -> Boolean.toString(isRunningThere(state));
            case "MonitoringStartTime",
                    "MonitoringInterval",
                    "KerberosAuthenticationPort",
                    "CertificateAuthenticationPort" ->
                Objects.toString(
                        run.answers().getLast().rows().values().getFirst().get(question));
            default -> replication.path("settings").path(question).asString();
        };
    }

    private static boolean isLastRefused(Run run, ReplicaCase asked) {
        List<String> done = asked.script().stream()
                .filter(line -> line.contains("-") && !line.startsWith("Get-"))
                .toList();
        return run.refusals().stream()
                .anyMatch(refused -> refused.line().text().equals(done.getLast())
                        && run.refusals().getLast().equals(refused));
    }

    private static boolean isRunningThere(JsonNode state) {
        return state.path("vms")
                .valueStream()
                .anyMatch(vm -> vm.path("owner").asString().equals("HV02")
                        && vm.path("state").asString().equals("Running"));
    }
}
