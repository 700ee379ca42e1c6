package io.faultline.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.faultline.source.ProblemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each row is a small file with one mistake (`;` begins a new line), the line that it is on, and a part of what is
/// said about it.
final class BadBlueprintsTest {

    private static final String TWO = "cluster: { nodes: [HV01, HV02] }\n";

    @ParameterizedTest(name = "{2}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "vmz: []                                           | 2 | The key 'vmz' is not known. / Did you mean vms?",
                "vms:; - { name: A, on: HV1 }                      | 3 | The host 'HV1' is not known. / Did you mean HV01?",
                "vms:; - { name: A, on: HV01 }; - { name: a, on: HV02 } | 4 | The VM 'a' is already defined on line 3.",
                "vms:; - { name: A, on: HV01, memory: 8 }          | 3 | '8' is not a size. / Did you mean 8GB?",
                "vms:; - { name: A, on: HV01, memory: 0GB }        | 3 | '0GB' must be greater than zero.",
                "vms:; - { name: A, on: HV01, memory: 100GB }      | 3 | The VM 'A' requires 100 GB of memory, but its host HV01 has 96 GB.",
                "vms:; - { name: A, on: HV01, memory: 60GB }; - { name: B, on: HV01, memory: 60GB } | 4 | require 120 GB of memory, but the host has 96 GB. / Move this VM to another host",
                "vms:; - { name: A, on: HV01, memory: 8GB, workingSet: 9GB } | 3 | The working set '9GB' is larger than the VM's memory (8 GB).",
                "vms:; - { name: A, on: HV01, disk: 5TB }          | 3 | With A, the disks on 'CSV1' require 5 TB, but the volume has 4 TB.",
                "vms:; - { name: A, on: HV01, disk: 4140GB }       | 3 | require 4 TB, but the volume has 44 GB less than that.",
                "vms:; - { name: A, on: HV01, memry: 8GB }         | 3 | The key 'memry' is not known. / Did you mean memory?",
                "vms:; - { name: A, on: HV01, priority: Hihg }     | 3 | 'Hihg' is not known. / Did you mean High?",
                "vms:; - { name: A, on: HV01, writes: wild }       | 3 | Valid values: Random, Sequential.",
                "vms:; - { name: A, on: HV01, volume: CSV2 }       | 3 | The volume 'CSV2' is not known. / Did you mean CSV1?",
                "vms:; - { name: A, on: HV01, possibleOwners: [HV02] } | 3 | which is not one of its possibleOwners.",
                "vms:; - { on: HV01 }                              | 3 | requires the key 'name'.",
                "vms:; - { name: A }                               | 3 | requires the key 'on'.",
                "vms:; - { name: A, on: HV01, state: runing }      | 3 | Did you mean Running?",
                "windows: 2023                                     | 2 | windows '2023' is not known. / Did you mean 2022?",
                "startsAt: 25:00                                   | 2 | startsAt '25:00' is not a time of day.",
                "migration: { passLimit: 0 }                       | 2 | is not between 1 and 100.",
                "networks:; - { name: LM, role: migration }        | 1 | No network allows cluster communication.",
                "networks:; - { name: N, speed: 10GB }             | 3 | '10GB' is not a bandwidth. / Use a bandwidth such as 10Gbit/s",
                "networks:; - { name: N, role: clusters }          | 3 | Did you mean cluster?",
                "networks:; - { name: N, subnet: 10.0.1 }          | 3 | is not a subnet.",
                "hosts:; - { name: HV03, memory: 64G };vms:;- { name: A, on: HV03 } | 3 | '64G' is not a size.",
                "hosts:; - hv01                                    | 3 | The host 'hv01' is already defined on line 1.",
                "hosts:; - { name: HV03, cpu: Icy Lake }           | 3 | The processor 'Icy Lake' is not known. / Did you mean Ice Lake?",
                "hosts:; - { name: HV03, nics: [Nowhere] }         | 3 | The network 'Nowhere' is not known.",
                "storage:; - { name: S, cluster: CLU2, volumes: [] } | 3 | The cluster 'CLU2' is not known. / Did you mean CLU1?",
                "storage:; - { name: S, host: HV01, volumes: [D] };vms:; - { name: A, on: HV02, volume: D } | 5 | The volume 'D' is not accessible from HV02.",
                "storage:; - { name: S, volumes: [{ name: D, coordinator: HV02, csv: no }] };vms:; - { name: A, on: HV01, volume: D } | 5 | The volume 'D' is not a Cluster Shared Volume, so its VMs must run on its owner HV02, not on HV01.",
                "storage:; - { name: S, volumes: [{ name: D, fileSystem: ReFX }] } | 3 | Did you mean ReFS?",
                "vms:; - { name: A, on: HV01, criticalErrorAction: Puase } | 3 | Did you mean Pause?",
                "defaults: { vms: { memory: 4GB } }                | 2 | The key 'vms' is not known. / Did you mean vm?",
                "defaults: { vm: { on: HV01 } }                    | 2 | The key 'on' is not known.",
            })
    void isToldWithItsLine(String more, int line, String said) {
        judge(TWO + more.replace(";", "\n"), line, said);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "title: empty                                          | 1 | The blueprint has no hosts.",
                "cluster: { name: C }                                  | 1 | requires the key 'nodes'.",
                "cluster: { nodes: [] }                                | 1 | The cluster CLU1 has no nodes.",
                "cluster:;  nodes: [A, B];  setings: {}                | 3 | Did you mean settings?",
                "cluster:;  nodes: [A, B];  settings:;    SameSubnetTreshold: 20 | 4 | Did you mean SameSubnetThreshold?",
                "cluster:;  nodes: [A, B];  settings:;    SameSubnetThreshold: 2 | 4 | '2' is not between 3 and 120.",
                "windows: 2012;cluster:;  nodes: [A, B];storage:;- { name: S, volumes: [{ name: D, fileSystem: ReFS }] } | 5 | On Windows Server 2012, a Cluster Shared Volume must use NTFS.",
                "windows: 2012R2;cluster:;  nodes: [A, B];  settings:;    ResiliencyLevel: 1 | 5 | ResiliencyLevel is not available on Windows Server 2012R2.",
                "cluster:;  nodes:;  - { name: A, nodeWeight: 0 }      | 3 | No node of the cluster CLU1 has a vote.",
                "cluster:;  nodes:;  - { name: A, nodeWeight: 2 }      | 3 | is not between 0 and 1.",
                "clusters:;- { name: C, nodes: [A] };- { name: C, nodes: [B] } | 3 | The cluster 'C' is already defined on line 2.",
                "sites: [A, B];lines:;- { between: [A, C] };cluster: { nodes: [H] } | 3 | C",
                "sites: [A, B];lines:;- { between: [A] };cluster: { nodes: [H] } | 3 | A WAN link must connect two different sites",
                "sites: [A, B];lines:;- { between: [A, B] };- { between: [B, A] };cluster: { nodes: [H] } | 4 | is defined twice.",
                "sites: [A, B];lines:;- { between: [A, B], latency: 3s };cluster: { nodes: [H] } | 3 | exceeds the maximum of 2000 ms.",
                "sites: [A, B];lines:;- { between: [A, B], loss: 100 };cluster: { nodes: [H] } | 3 | is not between 0 and 99.",
                "hosts:;- { name: A, replicaServer: { monitoringStartTime: noon } } | 2 | monitoringStartTime 'noon' is not a time of day.",
                "hosts: [A];vms:;- { name: V, on: A, failoverAddress: 10.2.0.500 } | 3 | failoverAddress '10.2.0.500' is not an IPv4 address.",
                "sites: [A, B];lines:;- between: [A, B];  hours: [{ to: '18:00', speed: 1Mbit/s }];cluster: { nodes: [H] } | 4 | from",
                "sites: [A, B];lines:;- between: [A, B];  hours: [{ from: noon, to: '18:00', speed: 1Mbit/s }];cluster: { nodes: [H] } | 4 | is not a time of day.",
                "cluster:;  nodes: [{ name: A, drives: 0 }, B];  storageSpacesDirect: yes | 3 | No disks with supported bus types found on A.",
                "hosts: [A];storage:;- { name: S, volumes: [V] }       | 3 | A Cluster Shared Volume requires a cluster, but the blueprint has none.",
                "hosts: [A, B];vms:;- { name: V, on: A, volume: B disk } | 3 | The volume 'B disk' is not accessible from A.",
                "networks:;- { name: N };- { name: M, role: migration };cluster:;  nodes:;  - { name: A, nics: [M] } | 6 | The node A has no adapter on a network that allows cluster communication.",
            })
    void aWholeFileIsToldWithItsLine(String text, int line, String said) {
        judge(text.replace(";", "\n"), line, said);
    }

    @Test
    void sixtyFiveNodesAreTooMany() {
        StringBuilder names = new StringBuilder("N1");
        for (int i = 2; i <= 65; i++) {
            names.append(", N").append(i);
        }
        judge("cluster:\n  nodes: [" + names + "]", 2, "has 65 nodes. The maximum is 64.");
    }

    @Test
    void allMistakesAreToldAtOnce() {
        var refused = refused(
                TWO + "vms:\n- { name: A, on: HV9, memry: 4GB }\n- { name: B, on: HV01, boot: 45 }\nseeds: 1\n");
        assertThat(refused.problems()).extracting(p -> p.line()).containsExactly(3, 3, 4, 5);
    }

    private static void judge(String text, int line, String said) {
        var problems = refused(text).problems();
        assertThat(problems).hasSize(1);
        assertThat(problems.getFirst().line()).as(problems.toString()).isEqualTo(line);
        assertThat(problems.getFirst().toString())
                .startsWith("bad.yaml:" + line + ": ")
                .containsPattern("\n[A-Z].*[.?]$");
        for (String part : said.split(" / ")) {
            assertThat(problems.getFirst().toString()).contains(part);
        }
    }

    private static ProblemException refused(String text) {
        var refused = catchThrowableOfType(ProblemException.class, () -> Blueprint.read("bad.yaml", text));
        assertThat(refused).as("refusal of\n%s", text).isNotNull();
        return refused;
    }
}
