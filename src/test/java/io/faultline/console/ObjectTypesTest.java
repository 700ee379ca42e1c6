package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.interpreter.Catalog;
import io.faultline.console.rows.Column;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.ObjectType;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.rehearsal.json.RunJson;
import io.faultline.testing.Scripted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectTypesTest {
    private static final String S2D = "four-nodes-no-san";

    /// Gives queries something to return.
    private static final String[] SET_UP = {
        "Checkpoint-VM SQL01 -SnapshotName Before",
        "Enable-VMResourceMetering SQL01",
        "New-ClusterGroupSet Databases -Group SQL01",
        "New-ClusterAffinityRule Apart -RuleType DifferentNode",
        "Invoke-Fault -PowerLoss HV02",
        "Start-Sleep 400"
    };

    /// Returns objects that the examples of the queries do not.
    private static final List<String> MORE_QUERIES = List.of(
            "Get-VM",
            "Get-VM | % { $_.HardDrives; $_.NetworkAdapters }",
            "Get-VM | Get-VMMemory",
            "Get-VM | Get-VMDvdDrive",
            "Get-VMReplication",
            "Measure-VMReplication",
            "Get-ClusterGroup",
            "(Get-ClusterSharedVolume).SharedVolumeInfo",
            "(Get-ClusterSharedVolume).SharedVolumeInfo.Partition",
            "Get-WinEvent -ListLog *",
            "Get-EventLog System",
            "Get-Disk | Get-Partition");

    @Test
    void everyValueThatAQueryReturnsHasItsDeclaredType() {
        List<String> queries = new ArrayList<>(MORE_QUERIES);
        Catalog.all().stream()
                .filter(cmdlet -> cmdlet.name().matches("(Get|Measure|Test|Compare)-.*"))
                .map(Cmdlet::example)
                .forEach(queries::add);
        Set<String> problems = new TreeSet<>();
        Set<Kind> seen = EnumSet.noneOf(Kind.class);
        for (String blueprint : List.of("four-nodes-no-san", "four-nodes-san", "second-site")) {
            Scripted setUp = run(blueprint, SET_UP);
            Moment moment = new Moment(setUp.state(), setUp.run().now(), List.of(), setUp.run()::events, _ -> false);
            for (String query : queries) {
                Variables console = new Variables();
                new ScriptRun(console, "$found = " + query).next(moment);
                for (Object found : Objects.list(console.get("found"))) {
                    if (found instanceof Row row && row.kind().type().isDeclared()) {
                        seen.add(row.kind());
                        check(row, problems);
                    }
                }
            }
        }
        assertThat(problems).isEmpty();
        assertThat(seen)
                .contains(Kind.VM, Kind.REPLICATION, Kind.VM_SNAPSHOT, Kind.PHYSICAL_DISK, Kind.WIN_EVENT)
                .hasSizeGreaterThan(45);
    }

    private static void check(Row row, Set<String> problems) {
        row.values().forEach((name, value) -> {
            ObjectType.Property declared = row.kind().type().properties().get(name);
            if (declared == null && !name.equals("PSComputerName")) {
                problems.add(row.kind() + "." + name + " is not declared");
            } else if (declared != null && value != null && !declared.type().accepts(value)) {
                problems.add(
                        row.kind() + "." + name + " is not a " + declared.type().label() + ": " + value + " ("
                                + value.getClass().getSimpleName() + ")");
            }
        });
    }

    @Test
    void declarationsAreConsistent() {
        assertThat(Arrays.stream(Kind.values()).filter(kind -> !kind.type().isDeclared()))
                .containsExactly(Kind.MEASURE, Kind.SELECTED, Kind.EXPANDED, Kind.VALUE, Kind.SAID, Kind.ERROR_RECORD);
        for (Kind kind : Kind.values()) {
            ObjectType type = kind.type();
            assertThat(type.columns().stream()
                            .filter(column -> !column.displayOnly())
                            .map(Column::property))
                    .as("columns of %s", kind)
                    .allMatch(name -> type.properties().containsKey(name) || name.equals("PSComputerName"));
            assertThat(type.aliases().values()).as("aliases of %s", kind).allMatch(type.properties()::containsKey);
            assertThat(type.unsupported()).as("unsupported in %s", kind).noneMatch(type.properties()::containsKey);
            assertThat(type.cmdlets())
                    .as("cmdlets of %s", kind)
                    .allMatch(name -> Catalog.find(name).isPresent());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(Get-VM SQL01).NumaNodesCount",
                "(Get-VM).numanodescount",
                "Get-VM SQL01 | % { $_.NumaNodesCount }",
                "Get-VM SQL01 | % NumaNodesCount",
                "Get-VM | Select-Object Name, NumaNodesCount",
                "Get-VM | Select-Object -ExpandProperty NumaNodesCount",
                "Get-VM | Where-Object NumaNodesCount -gt 1",
                "Get-VM | Sort-Object NumaNodesCount",
                "Get-VM | Group-Object NumaNodesCount",
                "Get-VM | Measure-Object NumaNodesCount -Sum",
                "Get-VM | Format-Table Name, NumaNodesCount",
                "Get-VM | Format-List NumaNodesCount",
                "Get-VM | Get-Member NumaNodesCount",
                "Get-VM | Select-Object NumaNodesCount | Export-Csv VMs.csv",
                "(Get-VMProcessor SQL01).MaximumCountPerNumaNode",
                "(Get-ClusterGroup SQL01).OwnerNode.Model",
                "(Get-ClusterGroup SQL01).OwnerNode | Select-Object Model",
                "Get-NetAdapter | Select-Object DriverVersion"
            })
    void anUnsupportedPropertyIsReportedOnEveryAccessPath(String script) {
        assertThat(Said.by(script, "")).isEqualTo("NotModelled");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " ~ ",
            quoteCharacter = '§',
            value = {
                "$null -eq (Get-VM SQL01).Colour ~ True",
                "2.5 | Format-List ~ 2.5",
                "(Get-VM SQL01).State.value__ ~ 2",
                "(Get-VM SQL01).State -eq 2 ~ True",
                "(Get-VM SQL01).State -eq [Microsoft.HyperV.PowerShell.VMState]::Running ~ True",
                "(Get-VM SQL01).State.GetType().Name ~ VMState",
                "(Get-VM SQL01).State + '!' ~ Running!",
                "(Get-VM SQL01).HardDrives.Path ~ C:\\ClusterStorage\\Volume1\\SQL01.vhdx",
                "(Get-VM SQL01).NetworkAdapters[0].VMName ~ SQL01",
                "(Get-VMHost HV01).GetType().FullName ~ Microsoft.HyperV.PowerShell.VMHost",
                "(Get-VM | Get-Member Uptime).Definition ~ timespan Uptime {get;}",
                "(Get-ClusterGroup SQL01).OwnerNode ~ HV01",
                "(Get-ClusterGroup SQL01).OwnerNode -eq 'hv01' ~ True",
                "(Get-ClusterGroup SQL01).OwnerNode.State ~ Up",
                "(Get-ClusterGroup SQL01).OwnerNode | Format-List State ~ State : Up",
                "((Get-ClusterGroup SQL01).OwnerNode | Get-VMHost).Name ~ HV01",
                "(Get-ClusterOwnerNode -Group SQL01).ClusterObject.Name ~ SQL01",
                "(Get-ClusterGroup SQL01).OwnerNode.ToLower() ~ hv01",
                "(Get-ClusterResource 'Virtual Machine SQL01').OwnerGroup.OwnerNode.Cluster.Name ~ CL01",
                "(Get-ClusterGroup 'Cluster Group').IsCoreGroup ~ True"
            })
    void propertiesHaveTheirRealTypes(String script, String expected) {
        assertThat(Said.by(script, "error ")).isEqualTo(expected);
    }

    @Test
    void vmObjectsAreLiveAndClusterObjectsAreSnapshots() {
        assertThat(json(S2D, """
                        $vm = Get-VM SQL01; $role = Get-ClusterGroup SQL01
                        $copy = Invoke-Command $vm.ComputerName { Get-VM SQL01 }
                        Stop-VM SQL01 -TurnOff; Start-Sleep 10
                        "$($vm.State) $($role.State) $($copy.State)"
                        """)).containsExactly("[\"Off Online Running\"]");
    }

    @Test
    void aVmObjectDoesNotFollowItsVmToAnotherHost() {
        assertThat(json(S2D, """
                        $vm = Get-VM SQL01
                        Move-ClusterVirtualMachineRole SQL01 -Node HV02; Start-Sleep 600
                        "$($vm.ComputerName) $($vm.IsDeleted) $((Get-VM SQL01).ComputerName)"
                        """)).containsExactly("[\"HV01 True HV02\"]");
    }

    @Test
    void replicationLagGrowsWhileTheLinkIsDown() {
        assertThat(json("second-site", """
                        Invoke-Fault -SiteLine Lyon, Turin; Start-Sleep 9000
                        $r = Get-VMReplication SQL01 -ComputerName HV01
                        $lag = [int](New-TimeSpan -Start $r.LastReplicationTime).TotalMinutes
                        "$($r.Name) $lag $([int]((Get-Date) - $r.LastReplicationTime).TotalMinutes)"
                        """)).containsExactly("[\"SQL01 150 150\"]");
    }

    @Test
    void jsonKeepsItsValueForms() {
        assertThat(json(
                        S2D,
                        "'042'",
                        "42",
                        "2.5",
                        "New-TimeSpan -Minutes 5",
                        "Get-Date 'Day 2 14:05'",
                        "Get-ClusterGroup SQL01"))
                .containsExactly(
                        "[\"042\"]",
                        "[42]",
                        "[2.5]",
                        "[\"00:05:00\"]",
                        "[\"Day 2 14:05:00\"]",
                        "[{\"Name\":\"SQL01\",\"OwnerNode\":\"HV01\",\"State\":\"Online\"}]");
    }

    private static Scripted run(String blueprint, String... lines) {
        try {
            return Scripted.of(Files.readString(Path.of("labs/blueprints", blueprint + ".yaml")), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> json(String blueprint, String... lines) {
        return RunJson.lines(run(blueprint, lines).run())
                .filter(line -> line.has("refused") || !line.path("rows").isEmpty())
                .map(line ->
                        line.has("refused") ? line.toString() : line.get("rows").toString())
                .filter(rows -> lines.length > 1 || !rows.startsWith("[{"))
                .toList();
    }
}
