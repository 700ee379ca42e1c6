package io.faultline.planning.workshop.link;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The five rows of the founding table as scenarios to start from, and one that asks for nearly all of them.
public enum Founding {
    MAINTENANCE("Monthly patching of four hosts", "Drain and restart each host without VM downtime.", """
            needs: { plannedHostMaintenance: yes }
            have: { hosts: 4, processors: [{ maker: intel, generation: Ice Lake }], spareMemoryForOneHost: yes, sharedStorage: yes }"""),
    HOST_FAILURE("Unattended host failure", "VMs restart automatically: RPO 0, RTO 5 min.", """
            needs: { unplannedHostFailure: { rpo: 0s, rto: 5m } }
            have: { windows: 2022, hosts: 2, sharedStorage: yes, spareMemoryForOneHost: yes, witness: yes }"""),
    SITE_DISASTER("Loss of the primary site", "Recover at a second site: RPO 15 min, RTO 1 h.", """
            needs: { siteDisaster: { rpo: 15m, rto: 1h } }
            have: { secondSite: yes, secondSiteCapacity: yes, azure: no, betweenSites: 1Gbit/s, writes: 20MB/s }"""),
    NO_SAN("Branch office without a SAN", "Two servers with local drives and no storage array.", """
            needs: { noExternalSan: yes }
            have:
              { windows: 2025, hosts: 2, datacenterEdition: yes, localDrives: yes, storageNetwork: 10Gbit/s,
                decimalDriveSizes: yes, capacityDrives: 4, capacityDriveSize: 4TB, usableCapacity: 10TB }"""),
    STORAGE_MOVE("Migration to a new storage array", "Move virtual disks while the VMs keep running.", """
            needs: { storageMoveWithoutDowntime: yes }
            have: { secondVolume: yes }"""),
    PAYROLL("Payroll, Lyon and Turin", "Host maintenance, host failure and site failure, without a SAN.", """
            needs:
              plannedHostMaintenance: yes
              unplannedHostFailure: { rpo: 0s, rto: 5m }
              siteDisaster: { rpo: 60s, rto: 20m }
              noExternalSan: yes
            have:
              windows: 2025
              datacenterEdition: yes
              hosts: 3
              processors: [{ maker: intel, generation: Ice Lake }, { maker: intel, generation: Cascade Lake }]
              compatibilityMode: yes
              spareMemoryForOneHost: yes
              sharedStorage: no
              localDrives: yes
              storageNetwork: 25Gbit/s
              witness: yes
              secondSite: yes
              secondSiteCapacity: yes
              azure: no
              betweenSites: 200Mbit/s
              writes: 14MB/s
              guestBoot: 45s
              decision: 10m""");

    private final String title;
    private final String story;
    private final String facts;

    Founding(String title, String story, String facts) {
        this.title = title;
        this.story = story;
        this.facts = facts;
    }

    public String title() {
        return title;
    }

    public String story() {
        return story;
    }

    /// In addresses: `host-failure`.
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<Founding> of(String key) {
        return Arrays.stream(values()).filter(one -> one.key().equals(key)).findFirst();
    }

    public Scenario scenario() {
        Scenario scenario = Scenario.of(key(), "format: faultline/scenario/1\nname: '" + title + "'\n" + facts + "\n");
        return scenario.withHoldings(Holdings.NEW.overriddenBy(scenario.have()));
    }
}
