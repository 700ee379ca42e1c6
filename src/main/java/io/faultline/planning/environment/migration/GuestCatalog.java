package io.faultline.planning.environment.migration;

import static io.faultline.fabric.WindowsVersion.WS2016;
import static io.faultline.fabric.WindowsVersion.WS2019;
import static io.faultline.fabric.WindowsVersion.WS2022;

import io.faultline.fabric.WindowsVersion;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Microsoft's lists of supported guests for Hyper-V on Windows Server 2016 and later, as of June 2025.
final class GuestCatalog {
    static final String DATE = "June 2025";
    private static final String DOCS = "https://learn.microsoft.com/windows-server/virtualization/hyper-v/";
    static final String WINDOWS_PAGE = DOCS + "supported-windows-guest-operating-systems-for-hyper-v-on-windows";
    static final String GENERATION_PAGE = DOCS + "plan/should-i-create-a-generation-1-or-2-virtual-machine-in-hyper-v";
    private static final int ANY = Integer.MAX_VALUE;

    /// A product with its listed releases, oldest first.
    ///
    /// @param name finds the product in lowercase text; its group is the version, if the text has one
    record Family(Pattern name, String page, List<Release> releases) {}

    /// One listed release.
    ///
    /// @param generation the only VM generation that it supports, or 0
    /// @param condition what else Microsoft requires; may be empty
    /// @param evidence a regular expression for text that shows the condition to hold; may be empty
    /// @param waivedFrom the oldest host on which the condition does not apply; null if it always does
    record Release(
            String version,
            WindowsVersion oldestHost,
            int mostProcessors,
            int generation,
            String condition,
            String evidence,
            @Nullable WindowsVersion waivedFrom) {

        Release onlyWith(String required, String shownBy) {
            return new Release(version, oldestHost, mostProcessors, generation, required, shownBy, waivedFrom);
        }

        Release exceptFrom(WindowsVersion host) {
            return new Release(version, oldestHost, mostProcessors, generation, condition, evidence, host);
        }

        boolean hasConditionOn(WindowsVersion host) {
            return !condition.isEmpty() && (waivedFrom == null || !host.isAtLeast(waivedFrom));
        }
    }

    static final List<Family> FAMILIES = List.of(
            new Family(
                    Pattern.compile("windows (?:[a-z ]{0,20}server )?(20\\d\\d(?: ?r2)?)\\b"),
                    WINDOWS_PAGE,
                    List.of(
                            windows("2008", WS2016, 8, 1).onlyWith("Service Pack 2", servicePack("2")),
                            windows("2008r2", WS2016, 64, 1).onlyWith("Service Pack 1", servicePack("1")),
                            windows("2012", WS2016, 64, 0),
                            windows("2012r2", WS2016, 64, 0),
                            windows("2016", WS2016, 240, 0),
                            windows("2019", WS2016, 240, 0),
                            windows("2022", WS2019, 1_024, 0),
                            windows("2025", WS2022, 2_048, 0))),
            new Family(
                    Pattern.compile("windows(?: (xp|vista|nt|\\d{1,2})\\b)?"),
                    WINDOWS_PAGE,
                    List.of(
                            windows("7", WS2016, 4, 1).onlyWith("Service Pack 1", servicePack("1")),
                            windows("8", WS2016, 32, 0).onlyWith("the update to 8.1", "8\\.1"),
                            windows("10", WS2016, 32, 0),
                            windows("11", WS2019, 32, 2))),
            unix(
                    "red ?hat enterprise|rhel|centos(?! stream)",
                    "centos-and-red-hat-enterprise-linux",
                    release("7"),
                    release("8")
                            .onlyWith("hosts from 2019 if it is release 8.5", "\\b8\\.(?!5\\b)\\d")
                            .exceptFrom(WS2019),
                    release("9"),
                    release("10")),
            new Family(
                    Pattern.compile("ubuntu(?: linux| server)?(?: (\\d\\d\\.\\d\\d))?"),
                    page("ubuntu"),
                    Stream.of("16.04", "18.04", "20.04", "22.04", "24.04")
                            .map(GuestCatalog::release)
                            .toList()),
            unix("debian", "debian", release("10"), release("11"), release("12")),
            unix(
                    "suse linux enterprise|sles",
                    "suse",
                    release("11").onlyWith("Service Pack 3 or 4", servicePack("[34]")),
                    release("12").onlyWith("Service Pack 1 or later", servicePack("[1-5]")),
                    release("15")),
            unix(
                    "oracle linux",
                    "oracle-linux",
                    release("8").onlyWith("the Red Hat Compatible Kernel of 8.0 to 8.5", ""),
                    release("9").onlyWith("the Red Hat Compatible Kernel of 9.0", "")),
            unix("freebsd", "freebsd", release("11"), release("12"), release("13")));

    private GuestCatalog() {}

    private static Release windows(String version, WindowsVersion oldestHost, int mostProcessors, int generation) {
        return new Release(version, oldestHost, mostProcessors, generation, "", "", null);
    }

    private static Release release(String version) {
        return new Release(version, WS2016, ANY, 0, "", "", null);
    }

    private static String servicePack(String number) {
        return "(sp|service pack) ?" + number;
    }

    private static Family unix(String names, String subject, Release... releases) {
        return new Family(
                Pattern.compile("\\b(?:" + names + ")(?: (?:gnu/linux|linux|server|release)){0,3}(?: (\\d{1,2})\\b)?"),
                page(subject),
                List.of(releases));
    }

    private static String page(String subject) {
        return DOCS + "supported-" + subject + "-virtual-machines-on-hyper-v";
    }
}
