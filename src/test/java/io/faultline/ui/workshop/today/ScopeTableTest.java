package io.faultline.ui.workshop.today;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Workload;
import io.faultline.planning.workshop.TierRule;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class ScopeTableTest extends TodayFixture {

    private static final String VMS = """
        VM,Powerstate,Template,CPUs,Memory,Provisioned MiB,Cluster,Host,Firmware,OS according to the VMware Tools
        SQL1,poweredOn,False,4,16384,102400,Prod,esx1,efi,Microsoft Windows Server 2022 (64-bit)
        Web1,poweredOn,False,2,4096,102400,Prod,esx2,bios,<b>Ubuntu</b> Linux (64-bit)
        Fax,poweredOff,False,2,4096,102400,Prod,esx2,bios,Microsoft Windows Server 2003 (32-bit)
        vcenter,poweredOn,False,8,28672,102400,Prod,esx1,bios,VMware Photon OS (64-bit)
        NSX-Manager-0,poweredOn,False,6,24576,102400,Prod,esx2,bios,Ubuntu Linux (64-bit)
        """;

    ScopeTableTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void vmsAreLeftOutAndIncludedWhileAParticipantWatches() {
        SimulatedBrowser owner = workshop(read(VMS), FlowStep.TODAY);
        assertThat(owner.text()).containsOnlyOnce("VMware");
        assertThat(owner.press("1 finding").text()).contains("1 unsupported guest", "Powered off: 1 of them");
        owner.press("Close");
        SimulatedBrowser ann = participant(owner, "Ann", FlowStep.TODAY).press("Show VMs");
        assertThat(ann.text()).contains("<b>Ubuntu</b>").doesNotContain("Leave out", "Import again", "Edit values");

        owner.press("Edit VMs and scope").press("Leave out 2 appliances");
        owner.fill("Filter VMs", "not supported").press("Leave out 1 matching VM");
        awaitText(ann, "2 of 4 VMs in scope", "Out of scope");
        assertThat(ann.press("Close").press("Conversion work").text()).contains("convert 2 VMs with 200 GiB");

        assertThat(owner.fill("Filter VMs", "*")
                        .press("Leave out 2 matching VMs")
                        .text())
                .contains("At least one VM must stay in scope.");
        assertThat(check(owner, "Fax").press("Include 1 selected VM").text())
                .contains("2 of 4 VMs in scope, plus 1 off", "Disk space only");
        assertThat(check(owner, "Size powered-off VMs as running").text())
                .contains("3 of 5 VMs in scope")
                .doesNotContain("Disk space only");
        owner.press("Close").press(owner.texts(".today-all-findings").getFirst());
        awaitText(owner, "1 unsupported guest", "Such VMs may still run");
    }

    @Test
    void aFilterBecomesARuleButAStatusOrASelectionDoesNot() {
        SimulatedBrowser owner = workshop(read(VMS), FlowStep.TODAY).press("Edit VMs and scope");
        var gold = new Workload("Gold", Workload.Kind.OTHER, Map.of(), Answer.unknown(), Answer.unknown());
        act(
                owner,
                state -> assertThat(state.edit(scenario -> scenario.withWorkloads(List.of(gold))))
                        .isEmpty());

        check(owner, "Web1").press("Assign 1 selected VM");
        owner.fill("Filter VMs", "powered off").press("Assign 1 matching VM");
        owner.fill("Filter VMs", "sql").press("Assign 1 matching VM");
        assertThat(state(owner).inputs().answers().tierRules()).containsExactly(new TierRule("Prod", "sql", "Gold"));

        owner.press("Remove rule").fill("Filter VMs", "gold");
        assertThat(owner.text()).contains("1 to 3 of 3").doesNotContain("group rule");
    }

    @Test
    void aScopeWithoutVmsCanBeCorrected() {
        SimulatedBrowser owner = workshop(read(VMS), FlowStep.TODAY);
        act(
                owner,
                state -> assertThat(state.edit(scenario -> scenario.withOutOfScope(List.of("*"))))
                        .isEmpty());
        assertThat(owner.text()).contains("0 of 4 VMs in scope");
        assertThat(owner.press("Edit VMs and scope").press("Include 5 VMs").text())
                .contains("4 VMs in scope, plus 1 off");
    }
}
