package io.faultline.planning.environment.migration;

import static io.faultline.planning.environment.migration.VmReadiness.Support.NOT_SUPPORTED;
import static io.faultline.planning.environment.migration.VmReadiness.Support.SUPPORTED;
import static io.faultline.planning.environment.migration.VmReadiness.Support.UNKNOWN;

import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.environment.migration.GuestCatalog.Family;
import io.faultline.planning.environment.migration.GuestCatalog.Release;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Firmware;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Compares a VM with the [GuestCatalog]. Whatever the inventory leaves open makes the result unknown.
final class GuestLookup {
    private static final Pattern DECORATION = Pattern.compile("\\((?:r|tm)\\)|[®™]|\\(?(?:32|64)[- ]?bits?\\)?");
    /// VMware has guest types for several releases, such as `CentOS 4/5/6/7`.
    private static final Pattern SEVERAL = Pattern.compile("\\d/\\d|or earlier");
    private static final Pattern OR_LATER = Pattern.compile("(?:or|and) (?:later|newer|higher)");
    private static final Pattern BITS_32 = Pattern.compile("(?i)32[- ]?bit");
    private static final Set<String> EARLY_WINDOWS = Set.of("xp", "vista", "nt", "95", "98");
    private static final int GENERATION_1_PROCESSORS = 64;

    private final String name;
    private final InventoryVm vm;
    private final WindowsVersion host;
    private final String text;

    private GuestLookup(String name, InventoryVm vm, WindowsVersion host) {
        this.name = name;
        this.vm = vm;
        this.host = host;
        text = DECORATION
                .matcher(vm.operatingSystem().toLowerCase(Locale.ROOT))
                .replaceAll(" ")
                .replaceAll("\\h+", " ")
                .strip();
    }

    static VmReadiness readiness(String name, InventoryVm vm, WindowsVersion host) {
        return new GuestLookup(name, vm, host).findFamily();
    }

    private VmReadiness findFamily() {
        if (text.isEmpty()) {
            return result(UNKNOWN, "The inventory does not state the operating system.", "");
        }
        if (!host.isAtLeast(WindowsVersion.WS2016)) {
            return result(UNKNOWN, "Not checked for hosts before Windows Server 2016.", "");
        }
        for (Family family : GuestCatalog.FAMILIES) {
            Matcher found = family.name().matcher(text);
            if (found.find()) {
                return findRelease(
                        family, Objects.requireNonNullElse(found.group(1), "").replace(" ", ""));
            }
        }
        return result(UNKNOWN, "Not found in Microsoft's lists. Ask the vendor.", "");
    }

    private VmReadiness findRelease(Family family, String version) {
        List<Release> fromThisOn = family.releases().stream()
                .dropWhile(one -> !one.version().equals(version))
                .toList();
        boolean laterOnesDiffer =
                fromThisOn.isEmpty() || !host.isAtLeast(fromThisOn.getLast().oldestHost());
        if (version.isEmpty()
                || SEVERAL.matcher(text).find()
                || (laterOnesDiffer && OR_LATER.matcher(text).find())) {
            return result(UNKNOWN, "The inventory does not state the exact version.", family.page());
        }
        if (!fromThisOn.isEmpty()) {
            return compare(fromThisOn.getFirst(), family.page());
        }
        return !EARLY_WINDOWS.contains(version)
                        && number(version) > number(family.releases().getLast().version())
                ? result(UNKNOWN, "Newer than Microsoft's list of " + GuestCatalog.DATE + ".", family.page())
                : result(NOT_SUPPORTED, "Microsoft does not list this version.", family.page());
    }

    private static double number(String version) {
        return Double.parseDouble(version.replace("r2", ""));
    }

    private VmReadiness compare(Release release, String page) {
        Firmware firmware = vm.devices().firmware();
        if (!host.isAtLeast(release.oldestHost())) {
            return result(
                    NOT_SUPPORTED, "Needs hosts with Windows Server " + release.oldestHost() + " or later.", page);
        }
        if (firmware == Firmware.UEFI
                && (release.generation() == 1
                        || BITS_32.matcher(vm.operatingSystem()).find())) {
            return result(
                    NOT_SUPPORTED, "Needs generation 1, but the VM boots with UEFI.", GuestCatalog.GENERATION_PAGE);
        }
        if (firmware == Firmware.BIOS && release.generation() == 2) {
            return result(NOT_SUPPORTED, "Needs generation 2, but the VM boots with BIOS.", page);
        }
        int processors = Objects.requireNonNullElse(vm.processors(), 0);
        int most = firmware == Firmware.BIOS
                ? Math.min(GENERATION_1_PROCESSORS, release.mostProcessors())
                : release.mostProcessors();
        if (processors > most) {
            return result(
                    NOT_SUPPORTED,
                    "Has " + processors + " vCPUs; at most " + most + " are supported.",
                    GuestCatalog.WINDOWS_PAGE);
        }
        if (firmware == null && (release.generation() == 2 || processors > GENERATION_1_PROCESSORS)) {
            return result(UNKNOWN, "Needs generation 2, and the inventory does not state the firmware.", page);
        }
        if (release.hasConditionOn(host)
                && (release.evidence().isEmpty()
                        || !Pattern.compile(release.evidence()).matcher(text).find())) {
            return result(UNKNOWN, "Listed only with " + release.condition() + ". Check the guest.", page);
        }
        return result(SUPPORTED, "Listed for Windows Server " + host + " hosts.", page);
    }

    private VmReadiness result(VmReadiness.Support support, String reason, String page) {
        OptionalInt generation = switch (vm.devices().firmware()) {
            case BIOS -> OptionalInt.of(1);
            case UEFI -> OptionalInt.of(2);
            case null -> OptionalInt.empty();
        };
        return new VmReadiness(
                name, vm.operatingSystem(), generation, support, reason, page, VmwareAppliances.productOf(vm));
    }
}
