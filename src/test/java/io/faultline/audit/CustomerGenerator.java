package io.faultline.audit;

import io.faultline.audit.Customer.Group;
import io.faultline.audit.Customer.Source;
import io.faultline.audit.Customer.Vm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Draws customers whose statements fit together, over every key and enumerated value of the scenario schema.
///
/// Without an inventory, a group differs from the other VMs only in the figures that it states. An estimate from its
/// share of the totals is therefore exact, and the audit can compare quantities.
public final class CustomerGenerator {
    static final int MOST_VMS = 8_000;
    private static final int SAMPLES_PER_DAY = 86_400 / Customer.SAMPLE_SECONDS;

    private final Dice dice;
    private final boolean fullSize;
    private final Source source;
    private final Vm usual;
    private final List<Vm> vms = new ArrayList<>();
    private final List<Group> groups = new ArrayList<>();
    private final Set<String> totals = new TreeSet<>();
    private final Map<String, String> values = new LinkedHashMap<>();

    private CustomerGenerator(long seed, boolean fullSize) {
        this.fullSize = fullSize;
        dice = new Dice(new SplittableRandom(seed).split());
        source = dice.chance(0.6) || fullSize
                ? Source.TOTALS
                : dice.pick(
                        Source.TABLE,
                        Source.TABLE_WITH_VOLUMES,
                        Source.RVTOOLS,
                        Source.RVTOOLS,
                        Source.COLLECTOR,
                        Source.COLLECTOR);
        usual = new Vm(
                "",
                "",
                -1,
                1024L * (dice.chance(0.1) ? 48 : dice.between(4, 20)),
                dice.between(1, 5),
                dice.between(60, 600),
                dice.between(20, 250));
    }

    public static Customer draw(long seed) {
        return new CustomerGenerator(seed, false).customer(seed);
    }

    /// Draws a customer with the most VMs that a cluster supports.
    public static Customer drawFullSize(long seed) {
        return new CustomerGenerator(seed, true).customer(seed);
    }

    private Customer customer(long seed) {
        drawNeeds();
        drawTotals();
        drawVms(fullSize ? MOST_VMS : dice.chance(0.2) ? dice.between(60, 200) : dice.between(6, 60));
        int peakFactor = totals.contains("averageWrites") ? dice.between(2, 10) : 1;
        if (peakFactor > 1 && totals.contains("writes") && dice.chance(0.8)) {
            values.put("have.peakDuration", dice.pick("10m", "30m", "1h", "2h"));
        }
        if (dice.chance(0.5)) {
            values.put("have.growthPercent", String.valueOf(dice.pick(5, 10, 20, 30)));
            if (dice.chance(0.4)) {
                values.put("have.growthYears", String.valueOf(dice.between(2, 3)));
            }
        }
        List<Integer> profile = source == Source.COLLECTOR ? profile() : List.of();
        var workload = new Customer(seed, source, vms, groups, totals, peakFactor, profile, values);
        new HardwareGenerator(dice, workload, values).draw();
        new SettingGenerator(dice, workload, values).draw();
        new SettingGenerator(new Dice(new SplittableRandom(~seed)), workload, values).drawStandards();
        return workload.with(source.listsHosts() ? placed(workload) : vms, groups);
    }

    private void drawNeeds() {
        if (dice.chance(0.75)) {
            values.put("needs.unplannedHostFailure.rto", dice.pick("2m", "5m", "10m", "10m", "30m", "2h"));
            if (dice.chance(0.2)) {
                values.put("needs.unplannedHostFailure.rpo", dice.pick("0s", "15m"));
            }
        }
        if (dice.chance(0.75) || source == Source.COLLECTOR) {
            values.put("needs.siteDisaster.rpo", dice.pick("0s", "5m", "15m", "15m", "30m", "1h", "1h", "8h", "24h"));
            values.put("needs.siteDisaster.rto", dice.pick("15m", "30m", "2h", "4h", "4h", "8h", "48h"));
        }
        if (dice.chance(0.4) || values.isEmpty()) {
            values.put("needs.plannedHostMaintenance", "yes");
        }
        for (String need : List.of(
                "plannedHostMaintenance",
                "unplannedHostFailure",
                "siteDisaster",
                "noExternalSan",
                "storageMoveWithoutDowntime",
                "plannedSiteMove")) {
            if (dice.chance(0.05) && values.keySet().stream().noneMatch(path -> path.contains(need))) {
                values.put("needs." + need, dice.yes(0.6));
            }
        }
    }

    private void drawTotals() {
        boolean complete = dice.chance(0.8);
        for (String key : List.of("vmCount", "vmMemory", "vcpus", "vmStorage")) {
            if (complete || dice.chance(0.7)) {
                totals.add(key);
            }
        }
        if (source != Source.COLLECTOR) {
            totals.addAll(dice.pick(
                    Set.of("writes"),
                    Set.of("averageWrites"),
                    Set.of("writes", "averageWrites"),
                    Set.of("writes", "averageWrites")));
        }
        for (String key : List.of("largestVm", "peakCpuCores", "largestDisk")) {
            if (dice.chance(0.2)) {
                totals.add(key);
            }
        }
        if (dice.chance(0.02)) {
            totals.add("usableCapacity");
        }
    }

    private void drawVms(int count) {
        int named = dice.pick(0, 0, 1, 1, 2, 3);
        for (int index = 0; index < named; index++) {
            drawGroup("Group " + (index + 1), dice.between(1, Math.max(1, count / 4)));
        }
        while (vms.size() < count) {
            add("", source == Source.TOTALS ? usual : varied(Set.of("memory", "vcpus", "storage")));
        }
        if (source != Source.TOTALS && dice.chance(0.3)) {
            add("", new Vm("", "", -1, 1024L * dice.pick(64, 128, 192), 8, usual.diskGb() * 4, usual.averageKb()));
        }
    }

    private void drawGroup(String name, int count) {
        Set<String> stated = new TreeSet<>(Set.of("vms"));
        for (String key : List.of("memory", "vcpus", "storage", "writes")) {
            if (dice.chance(key.equals("memory") ? 0.8 : 0.35) && (!key.equals("writes") || totals.contains(key))) {
                stated.add(key);
            }
        }
        if (totals.contains("averageWrites")
                && (stated.contains("writes") || !totals.contains("writes"))
                && dice.chance(0.4)) {
            stated.add("averageWrites");
        }
        Vm model = varied(stated);
        IntStream.range(0, count).forEach(_ -> add(name, model));
        groups.add(new Group(name, stated, groupValues()));
    }

    private Map<String, String> groupValues() {
        Map<String, String> own = new LinkedHashMap<>();
        if (dice.chance(0.3)) {
            own.put(
                    "kind",
                    dice.pick(
                            "sqlServer",
                            "domainController",
                            "fileServer",
                            "guestCluster",
                            "exchange",
                            "web",
                            "desktops",
                            "other"));
            if (dice.chance(0.5)) {
                own.put(
                        "applicationReplication",
                        dice.yes(Set.of("fileServer", "desktops", "other").contains(own.get("kind")) ? 0 : 0.7));
            }
        }
        if (values.containsKey("needs.siteDisaster.rpo") && dice.chance(0.5)) {
            own.put("needs.siteDisaster", "exempt");
        } else if (dice.chance(0.6)) {
            own.put("needs.siteDisaster.rpo", dice.pick("5m", "15m", "1h"));
            own.put("needs.siteDisaster.rto", dice.pick("1h", "2h", "4h"));
        }
        for (String need : List.of(
                "plannedHostMaintenance",
                "unplannedHostFailure",
                "noExternalSan",
                "storageMoveWithoutDowntime",
                "plannedSiteMove")) {
            if (dice.chance(0.02)) {
                own.put("needs." + need, dice.pick("yes", "no", need.equals("noExternalSan") ? "no" : "exempt"));
            }
        }
        return own;
    }

    /// Returns a VM that differs from the usual one in some figures.
    private Vm varied(Set<String> figures) {
        return new Vm(
                "",
                "",
                -1,
                figures.contains("memory") ? 1024L * dice.pick(2, 4, 8, 8, 16, 32) : usual.memoryMb(),
                figures.contains("vcpus") ? dice.pick(1, 2, 4, 8) : usual.vcpus(),
                figures.contains("storage") ? dice.between(60, 900) : usual.diskGb(),
                figures.contains("writes") || figures.contains("averageWrites")
                        ? dice.between(20, 500)
                        : usual.averageKb());
    }

    private void add(String group, Vm model) {
        vms.add(new Vm(
                "app" + (vms.size() + 1),
                group,
                -1,
                model.memoryMb(),
                model.vcpus(),
                model.diskGb(),
                model.averageKb()));
    }

    /// Returns office hours with random variation, and sometimes a burst or several busy days.
    private List<Integer> profile() {
        int days = dice.pick(1, 1, 2, 7);
        int busyDays = days == 7 && dice.chance(0.5) ? 4 : 0;
        int burst = dice.chance(0.6) ? dice.between(0, days * SAMPLES_PER_DAY - 1) : -1;
        return IntStream.range(0, days * SAMPLES_PER_DAY)
                .mapToObj(index -> {
                    boolean busy = index / SAMPLES_PER_DAY < busyDays || index % SAMPLES_PER_DAY / 12 % 24 / 10 == 1;
                    return index == burst ? 2_000 : (busy ? 250 : 30) * dice.between(70, 130) / 100;
                })
                .toList();
    }

    /// Places each VM on a random host, or on the emptiest if that one is full.
    private List<Vm> placed(Customer workload) {
        double[] used = new double[(int) workload.number("have.hosts", 0)];
        List<Vm> placed = new ArrayList<>();
        for (Vm vm : vms) {
            int host = dice.between(0, used.length - 1);
            for (int other = 0;
                    other < used.length && used[host] + vm.memory() > 0.7 * workload.number("have.hostMemory", 0);
                    other++) {
                host = used[other] < used[host] ? other : host;
            }
            used[host] += vm.memory();
            placed.add(new Vm(vm.name(), vm.group(), host, vm.memoryMb(), vm.vcpus(), vm.diskGb(), vm.averageKb()));
        }
        return placed;
    }
}
