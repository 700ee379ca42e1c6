package io.faultline.planning.inventory.reader;

import static io.faultline.planning.inventory.reader.SampleFiles.GB;
import static io.faultline.planning.inventory.reader.SampleFiles.read;
import static io.faultline.planning.inventory.reader.SampleFiles.text;
import static io.faultline.planning.inventory.reader.SampleFiles.workbook;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryVm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostTablesTest {
    private static final String VMS = "VM,Memory,Host,Cluster\na,4096,h1,A\nb,4096,H1,A\nc,4096,h1,B";

    private static Inventory csv(String rows) {
        return read(text("a.csv", rows.replace('/', '\n')));
    }

    @Test
    void aHostInSeveralClustersJoinsThatOfMostOfItsVms() {
        Inventory inventory = csv(VMS);

        assertThat(inventory.vms()).extracting(InventoryVm::cluster).containsOnly("A");
        assertThat(String.join("\n", inventory.notes())).contains("several clusters: 'h1'", "cluster of 1 VM.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "VM,Host,Cluster,vCenter/a,h1,A,x/b,h1,B,y",
                "VM,Host,Cluster,Datacenter/a,h1,A,x/b,h1,B,y",
                "VM,Host,Cluster/a,h1.x.org,A/b,h1.y.org,B"
            })
    void namesakesInOtherLocationsStayApart(String rows) {
        assertThat(csv(rows).vms()).extracting(InventoryVm::cluster).containsExactly("A", "B");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vInfo | vHost    | Name,Cluster,# Cores,Memory/h1,B,32,524288
            vInfo | vHost    | Host,Cluster name,Cores,RAM/h1,B,32,512
            VMs   | Hosts    | Host Name,Cluster,Total Cores,Memory (%),Memory (GB)/h1.example.org,B,32,40,512
            VMs   | Hardware | Host,Cluster,Sockets,Cores per socket,RAM/h1,B,2,16,512
            vInfo | vHost    | Host,Cluster,Num CPU,Cores per CPU,Memory/h1,B,2,16,524288
            """)
    void hostTablesAreReadUnderOtherHeadings(String vmSheet, String hostSheet, String rows) throws IOException {
        String hosts = rows.replace('/', '\n');
        InventoryFile book = workbook(hostSheet, hosts, vmSheet, VMS);
        for (Inventory inventory : List.of(
                read(book),
                read(text(vmSheet + ".csv", VMS), text(hostSheet + ".csv", hosts)),
                InventoryReader.open(List.of(book), vmSheet, _ -> ColumnMapping.EMPTY)
                        .result()
                        .checked())) {
            assertThat(inventory.hosts()).extracting(InventoryHost::memoryBytes).containsExactly(512 * GB);
            assertThat(inventory.hosts()).extracting(InventoryHost::cores).containsExactly(32);
            assertThat(inventory.vms()).extracting(InventoryVm::cluster).containsExactly("B", "B", "B");
        }
    }

    @Test
    void aJsonArrayOfHostsIncludesIdleOnes() {
        Inventory inventory = read(text("a.json", """
                {"hosts":[{"name":"h1","memory_gb":64},{"name":"h2","memory_gb":64}],
                 "vms":[{"name":"a","ram":4,"host":"h1","cluster":"A"}]}"""));

        assertThat(inventory.hosts()).extracting(InventoryHost::cluster).containsExactly("A", "A");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name,Rack/h1,top     | no column such as 'Memory (GB)'
            Name,RAM/other,64    | none of the host names
            Name,RAM/a,4         | the names of VMs
            Name,RAM/h1,4/h1,8   | one host in each row
            """)
    void aSkippedHostTableSaysWhy(String rows, String reason) throws IOException {
        Inventory inventory = read(workbook("VMs", VMS, "Hosts", rows.replace('/', '\n')));

        assertThat(inventory.hosts()).isEmpty();
        assertThat(inventory.notes()).anyMatch(note -> note.contains(reason));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VM,Version/a,vmx-19                          | true
            VM,Host/a,esxi-01                            | true
            VM,Hypervisor/a,kVMware                      | true
            VM,Hypervisor/a,VMware/b,VMware/c,Hyper-V    | false
            VM,Host,vCenter,Notes/esx1,hv1,,From VMware  | false
            """)
    void onlyClearEvidenceMakesAVmwareInventory(String rows, boolean vmware) {
        assertThat(csv(rows).source().isVmware()).isEqualTo(vmware);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            system,RAM,hostname/linux,2,a/linux,2,b                               | a::linux
            VMName,ComputerName/a,WIN-1/b,WIN-2                                   | a::
            VMName,ComputerName/a,HV1/b,HV2                                       | a:HV1:
            VMName,ComputerName/a,zeus/b,zeus                                     | a:zeus:
            VM,Memory,In Use MiB,ESX host,OS according to the VM spec/a,512,9,h,X | a:h:X
            """)
    void valuesAndGeneralHeadingsChooseTheColumns(String rows, String expected) {
        InventoryVm vm = csv(rows).vms().getFirst();

        assertThat(String.join(":", vm.name(), vm.host(), vm.operatingSystem())).isEqualTo(expected);
    }

    @Test
    void aRefusalShowsTheMapping() {
        assertThatThrownBy(() -> csv("VM,Name,RAM/a,disk1,4/a,disk2,4"))
                .hasMessageContainingAll("VM name from 'VM'", "--column name=");
    }
}
