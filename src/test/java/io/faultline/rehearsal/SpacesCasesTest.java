package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.rehearsal.json.RunJson;
import io.faultline.testing.Scripted;
import io.faultline.testing.SpacesCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What a volume costs and outlives, asked as `simulate` is asked: cases with the answers of Microsoft's pages.
@Tag("long")
class SpacesCasesTest {
    private static final Path CASES = Path.of("src/test/resources/spaces/cases.json");

    static Stream<SpacesCase> cases() throws IOException {
        JsonNode all = JsonMapper.shared().readTree(Files.readString(CASES));
        return all.valueStream()
                .flatMap(c -> c.path("os")
                        .valueStream()
                        .map(os -> new SpacesCase(
                                c.path("id").asString(),
                                os.asString(),
                                c.path("given"),
                                c.path("do"),
                                c.path("expect"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void theAnswerIsThatOfThePages(SpacesCase asked) {
        Run run = Scripted.of(asked.blueprint(), asked.script().toArray(String[]::new))
                .run();
        for (Map.Entry<String, JsonNode> question : asked.expected().properties()) {
            JsonNode answer = question.getValue();
            switch (question.getKey()) {
                case "efficiency_pct" -> assertThat(efficiency(run)).isCloseTo(answer.asDouble(), within(0.051));
                case "tolerates" -> assertThat(redundancy(run)).isEqualTo(answer.asInt());
                case "layout" -> assertThat(end(run, "virtualDisks", "layout")).isEqualTo(answer);
                case "usable_raw_tb" ->
                    assertThat(end(run, "pools", "usableRawBytes").asLong()).isEqualTo(answer.asLong() << 40);
                case "volume" ->
                    assertThat(isOnline(run)).isEqualTo(answer.asString().equals("online"));
                case "pool" ->
                    assertThat(told(run, "Get-StoragePool").getFirst().get("IsReadOnly"))
                            .isEqualTo(answer.asString().equals("down"));
                case "repair_started" ->
                    assertThat(told(run, "Get-StorageJob").stream()
                                    .anyMatch(job -> !"Suspended".equals(job.get("JobState"))))
                            .isEqualTo(answer.asBoolean());
                case "result" -> assertThat(run.refusals().isEmpty()).isEqualTo(answer.isString());
                default -> throw new IllegalArgumentException("Who answers " + question + "?");
            }
        }
    }

    private static List<SequencedMap<String, @Nullable Object>> told(Run run, String cmdlet) {
        return run.answers().stream()
                .filter(answer -> answer.line().command().startsWith(cmdlet))
                .flatMap(answer -> answer.rows().values().stream())
                .toList();
    }

    private static JsonNode end(Run run, String table, String column) {
        return RunJson.end(run).path("state").path(table).path(0).path(column);
    }

    private static double efficiency(Run run) {
        SequencedMap<String, @Nullable Object> disk =
                told(run, "Get-VirtualDisk").getFirst();
        return 100.0 * number(disk.get("Size")) / number(disk.get("FootprintOnPool"));
    }

    /// A tiered volume has the redundancy of its weakest tier.
    private static long redundancy(Run run) {
        Object ofDisk = told(run, "Get-VirtualDisk").getFirst().get("PhysicalDiskRedundancy");
        return ofDisk != null
                ? number(ofDisk)
                : told(run, "Get-StorageTier").stream()
                        .filter(tier -> number(tier.get("Size")) > 0)
                        .mapToLong(tier -> number(tier.get("PhysicalDiskRedundancy")))
                        .min()
                        .orElseThrow();
    }

    private static long number(@Nullable Object value) {
        return ((Number) Objects.requireNonNull(value)).longValue();
    }

    /// By what the cluster says, and by what the pool says, which must be the same.
    private static boolean isOnline(Run run) {
        boolean attached =
                !"Detached".equals(told(run, "Get-VirtualDisk").getFirst().get("OperationalStatus"))
                        && !"No Redundancy"
                                .equals(told(run, "Get-VirtualDisk").getFirst().get("OperationalStatus"));
        List<SequencedMap<String, @Nullable Object>> volumes = told(run, "Get-ClusterSharedVolume");
        boolean online =
                !volumes.isEmpty() && "Online".equals(volumes.getFirst().get("State"));
        assertThat(attached).isEqualTo(online);
        return online;
    }
}
