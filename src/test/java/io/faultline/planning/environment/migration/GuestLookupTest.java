package io.faultline.planning.environment.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Firmware;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuestLookupTest {
    private static InventoryVm vm(String name, String system, int processors, @Nullable Firmware firmware) {
        return new InventoryVm(
                        name,
                        "",
                        "",
                        InventoryVm.Status.RUNNING,
                        null,
                        processors,
                        InventoryVm.Disks.UNKNOWN,
                        null,
                        system,
                        InventoryVm.Settings.UNKNOWN)
                .withDevices(new InventoryVm.Devices(firmware, null, null, null));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            Microsoft Windows Server 2003 Standard (32-bit), WS2025, 2, , NOT_SUPPORTED
            Microsoft Windows Small Business Server 2003, WS2025, 2, , NOT_SUPPORTED
            Microsoft Windows XP Professional (32-bit), WS2025, 2, , NOT_SUPPORTED
            Microsoft Windows 98, WS2025, 1, , NOT_SUPPORTED
            Microsoft Windows Server 2008 R2 (64-bit), WS2025, 2, BIOS, UNKNOWN
            Windows Server 2008 R2 SP1, WS2025, 16, BIOS, SUPPORTED
            Windows Server 2008 R2 SP1, WS2025, 2, UEFI, NOT_SUPPORTED
            Windows Server® 2008 SP2, WS2025, 8, , SUPPORTED
            Windows Server® 2008 SP2, WS2025, 9, , NOT_SUPPORTED
            Microsoft Windows Server 2016 or later (64-bit), WS2022, 2, , SUPPORTED
            Microsoft Windows Server 2016 or later (64-bit), WS2019, 2, , UNKNOWN
            Microsoft Windows Server 2025 (64-bit), WS2022, 2, , SUPPORTED
            Microsoft Windows Server 2025 (64-bit), WS2019, 2, , NOT_SUPPORTED
            Microsoft Windows Server 2019 (64-bit), WS2012R2, 2, , UNKNOWN
            Microsoft Windows Server 2019 (64-bit), WS2025, 96, UEFI, SUPPORTED
            Microsoft Windows Server 2019 (64-bit), WS2025, 96, BIOS, NOT_SUPPORTED
            Microsoft Windows 11 (64-bit), WS2025, 2, UEFI, SUPPORTED
            Microsoft Windows 11 (64-bit), WS2025, 2, BIOS, NOT_SUPPORTED
            Microsoft Windows 11 (64-bit), WS2025, 2, , UNKNOWN
            Microsoft Windows 10 (32-bit), WS2025, 2, UEFI, NOT_SUPPORTED
            windows9Server64Guest, WS2025, 2, , UNKNOWN
            Red Hat Enterprise Linux 6 (64-bit), WS2025, 2, , NOT_SUPPORTED
            Red Hat Enterprise Linux Server release 7.9, WS2025, 2, , SUPPORTED
            Red Hat Enterprise Linux 8.5, WS2016, 2, , UNKNOWN
            Red Hat Enterprise Linux 8 (64-bit), WS2016, 2, , UNKNOWN
            Red Hat Enterprise Linux 8.4, WS2016, 2, , SUPPORTED
            Red Hat Enterprise Linux 8.5, WS2019, 2, , SUPPORTED
            CentOS 4/5/6/7 (64-bit), WS2025, 2, , UNKNOWN
            Ubuntu Linux (64-bit), WS2025, 2, , UNKNOWN
            Ubuntu 22.04.3 LTS, WS2025, 2, , SUPPORTED
            Ubuntu 14.04, WS2025, 2, , NOT_SUPPORTED
            Debian GNU/Linux 12 (64-bit), WS2025, 2, , SUPPORTED
            Debian GNU/Linux 13 (64-bit), WS2025, 2, , UNKNOWN
            SUSE Linux Enterprise 15 (64-bit), WS2025, 2, , SUPPORTED
            Oracle Linux 8 (64-bit), WS2025, 2, , UNKNOWN
            Other 3.x or later Linux (64-bit), WS2025, 2, , UNKNOWN
            '', WS2025, 2, , UNKNOWN
            """)
    void aGuestIsSupportedOnlyIfTheListAndTheInventoryShowIt(
            String system,
            WindowsVersion host,
            int processors,
            @Nullable Firmware firmware,
            VmReadiness.Support expected) {
        VmReadiness readiness = GuestLookup.readiness("A", vm("A", system, processors, firmware), host);

        assertThat(readiness.support()).isEqualTo(expected);
        if (expected != VmReadiness.Support.UNKNOWN) {
            assertThat(readiness.source()).startsWith("https://learn.microsoft.com/");
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            prod-vcsa01, Other 3.x Linux (64-bit), vCenter Server
            NSX-Edge-0, Ubuntu Linux (64-bit), NSX
            srm01, VMware Photon OS (64-bit), Site Recovery Manager
            witness, VMware ESXi 7.0 or later, ESXi
            Mesh-IX-R1, VMware Photon OS (64-bit), HCX
            srm01, SUSE Linux Enterprise 15 (64-bit), ''
            vcenter-jump, Microsoft Windows Server 2022 (64-bit), ''
            devcenter, Ubuntu Linux (64-bit), ''
            mariadb, VMware Photon OS (64-bit), ''
            """)
    void appliancesAreToldFromWorkloadsWithSimilarNames(String name, String system, String product) {
        assertThat(VmwareAppliances.productOf(vm(name, system, 2, null))).isEqualTo(product);
    }

    @ParameterizedTest
    @CsvSource({"BIOS, 1", "UEFI, 2", ", 0"})
    void theTargetGenerationMatchesTheFirmware(@Nullable Firmware firmware, int generation) {
        InventoryVm vm = vm("A", "Microsoft Windows Server 2019 (64-bit)", 2, firmware);

        assertThat(GuestLookup.readiness("A", vm, WindowsVersion.WS2025)
                        .generation()
                        .orElse(0))
                .isEqualTo(generation);
    }
}
