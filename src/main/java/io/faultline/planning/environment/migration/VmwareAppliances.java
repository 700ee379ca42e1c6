package io.faultline.planning.environment.migration;

import io.faultline.planning.inventory.InventoryVm;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Recognizes VMware's management appliances by name and operating system. This is a guess for a person to confirm.
final class VmwareAppliances {
    /// @param abbreviations count only on Photon OS, because other software uses them too
    private record Product(String title, Pattern names, Pattern abbreviations) {}

    private static final List<Product> PRODUCTS = List.of(
            product("NSX", "nsx(?:t|v|mgr|manager|edge|controller)?", "vshield"),
            product("Aria", "vrops|vrli|vrni|vrslcm|vrealize|log.?insight", "aria|vra|vro"),
            product("Site Recovery Manager", "site.?recovery.?manager", "srm"),
            product("vSphere Replication", "vsphere.?replication", "vrms|vr"),
            product("HCX", "vmware.?hcx|hcx.?(?:cloud|manager|mgr|connector)|(?:ix|ne|wo|sdr|sgw)-[ir]\\d+$", "hcx"),
            product("Cloud Disaster Recovery", "vcdr.?connector", "vcdr"),
            product("vSAN", "vsan.?(?:witness|file.?service)", "vsan"),
            product("SDDC Manager", "sddc.?(?:manager|mgr)", "sddc"),
            product("vSphere Supervisor", "supervisorcontrolplanevm", "wcp"),
            product("vCenter Server", "vcenter(?:server)?|vcsa", "vcs?|psc"));

    private VmwareAppliances() {}

    /// Returns the name of the product, or an empty text. No appliance runs Windows.
    static String productOf(InventoryVm vm) {
        String system = vm.operatingSystem().toLowerCase(Locale.ROOT);
        if (system.contains("windows")) {
            return "";
        }
        return PRODUCTS.stream()
                .filter(product -> product.names().matcher(vm.name()).find()
                        || (system.contains("photon")
                                && product.abbreviations().matcher(vm.name()).find()))
                .map(Product::title)
                .findFirst()
                .orElse(system.contains("esx") ? "ESXi" : "");
    }

    private static Product product(String title, String names, String abbreviations) {
        return new Product(title, word(names), word(abbreviations));
    }

    private static Pattern word(String alternatives) {
        return Pattern.compile("(?i)(?<!\\p{L})(?:" + alternatives + ")(?!\\p{L})");
    }
}
