package io.faultline.rehearsal.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Script;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The schema of what `simulate` prints, and the events that there are, say the same.
@Tag("long")
final class EventSchemaTest {
    private static final Path SCHEMA = Path.of("src/main/resources/schema/event.schema.json");

    @Test
    void theCommittedSchemaMatchesTheEventRecords() throws IOException {
        String generated = EventSchemaGenerator.generate();
        if (Boolean.getBoolean("faultline.update")) {
            Files.writeString(SCHEMA, generated);
        }
        assertThat(Files.readAllLines(SCHEMA))
                .withFailMessage(
                        "%s is out of date. Regenerate it with: ./mvnw test -Dtest=EventSchemaTest -Dfaultline.update=true",
                        SCHEMA)
                .isEqualTo(generated.lines().toList());
    }

    @Test
    void everyLineThatARunPrintsIsValid() {
        var run = Rehearsal.run(Script.read("test.yaml", """
                blueprint: two-nodes-san
                script:
                  - Get-ClusterNode
                  - (Get-Cluster).SameSubnetThreshold
                  - Start-VM SQL01
                  - Suspend-ClusterNode -Name HV01 -Drain
                  - settle
                  - Resume-ClusterNode -Name HV01 -Failback Immediate
                  - settle
                  - Install-HostUpdate -Name HV01
                  - settle
                  - Invoke-Fault -PowerLoss HV02
                  - settle
                  - Repair-Fault -PowerLoss HV02
                  - settle
                  - Set-VM SQL01 -AutomaticCriticalErrorActionTimeout 5
                  - Invoke-Fault -StoragePath HV01
                  - Get-ClusterSharedVolumeState
                  - settle
                  - Invoke-Fault -Volume CSV1
                  - settle
                  - Repair-Fault -Volume CSV1
                  - settle
                """));
        assertThat(run.events()).hasSizeGreaterThan(20);
        RunJson.lines(run)
                .forEach(line -> assertThat(Schemas.complaints("event", line.toString()))
                        .as(line.toString())
                        .isEmpty());
    }

    @Test
    void aLineOfAnotherFormIsNotValid() {
        assertThat(Schemas.complaints("event", "{\"at\": 1, \"event\": \"NodeUp\", \"host\": \"HV01\"}"))
                .isNotEmpty();
    }

    @Test
    void theShippedOutputSchemasAllowAddedKeys() {
        for (String name : List.of("event", "advice")) {
            assertThat(Schemas.tree(name).toString()).doesNotContain("\"additionalProperties\":false");
            assertThat(Schemas.closed(name)).contains("\"additionalProperties\":false");
        }
    }
}
