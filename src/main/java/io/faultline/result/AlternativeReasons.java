package io.faultline.result;

import java.util.Map;

/// Says in a few words why an architecture is not recommended.
public final class AlternativeReasons {

    /// Short forms by a phrase of the shipped reason.
    private static final Map<String, String> SHORT_FORMS = Map.ofEntries(
            Map.entry("too far apart for synchronous", "Sites too far apart."),
            Map.entry("With one host at a site", "Too few hosts."),
            Map.entry("too short for a restore whose", "Restore time untested."),
            Map.entry("which no test has shown", "Restore rate untested."),
            Map.entry("too short for usual off-site", "Misses the RPO."),
            Map.entry("nodes in all, and one cluster", "Needs more nodes than a cluster supports."),
            Map.entry("would wait for a replacement host", "Too many VMs."),
            Map.entry("someone would fail over up to", "Too many VMs."),
            Map.entry("A host failure would lose data", "Host failure loses data."),
            Map.entry("after a host failure would be manual", "Manual failover."),
            Map.entry("only if someone starts the failover", "Manual failover too slow."),
            Map.entry("must keep running during patching", "Patching needs a cluster."),
            Map.entry("monthly Azure charges", "Monthly Azure charges."),
            Map.entry("does not say that Azure is permitted", "Needs approval for Azure."),
            Map.entry("It needs a second site", "Needs a second site."),
            Map.entry("equally suitable, but ranks lower", "Also suitable."),
            Map.entry("More complex:", "More complex."),
            Map.entry("It needs purchases:", "Needs purchases."));

    private AlternativeReasons() {}

    /// Returns the short form of a reason, or the reason itself if it has none, as with a custom rule.
    public static String summarize(String reason) {
        return SHORT_FORMS.entrySet().stream()
                .filter(entry -> reason.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .findFirst()
                .orElse(reason);
    }
}
