package io.faultline.planning.result.hardware;

import io.faultline.units.Units;

/// What a resource is sized for: today's demand, growth and headroom. The amounts are in bytes, and none is negative.
///
/// @param copies replicas and room for maintenance on standalone hosts
/// @param growthRate such as `20%` or `10% a year for 3 years`; empty without growth
/// @param headroomPercent the share of the total that stays free
public record CapacitySum(
        Resource resource,
        long today,
        long copies,
        long growth,
        String growthRate,
        long recoveryPoints,
        long headroom,
        int headroomPercent) {

    public enum Resource {
        MEMORY("Memory"),
        STORAGE("Storage");

        private final String title;

        Resource(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /// Returns what must fit, without headroom.
    public long required() {
        return today + copies + growth + recoveryPoints;
    }

    public long total() {
        return required() + headroom;
    }

    /// Returns whether anything is added to today's demand.
    public boolean hasAllowance() {
        return total() > today;
    }

    /// Returns `700 GB + 140 GB growth (20%) + 210 GB headroom (20% free) = 1,050 GB`.
    public String text() {
        return text(" (" + growthRate + ")", " (" + headroomPercent + "% free)");
    }

    /// Returns the sum without its percentages.
    public String shortText() {
        return text("", "");
    }

    private String text(String rate, String share) {
        if (!hasAllowance()) {
            return format(rounded(today)) + ", without growth or headroom";
        }
        // Growth is rounded by itself, because readers check it against its percentage.
        boolean addsUp = rounded(today + copies) + rounded(growth) == rounded(today + copies + growth);
        return format(rounded(today))
                + term(today, copies, "copies")
                + term(0, growth, "growth" + rate)
                + term(today + copies + growth, recoveryPoints, "recovery points")
                + term(required(), headroom, "headroom" + share)
                + (addsUp ? " = " : " = about ")
                + format(rounded(total()));
    }

    /// A term is the difference of two rounded subtotals, so that the printed figures add up.
    private String term(long before, long added, String name) {
        return added == 0 ? "" : " + " + format(rounded(before + added) - rounded(before)) + " " + name;
    }

    boolean isInTerabytes() {
        return resource == Resource.STORAGE && today >= 1L << 40;
    }

    /// Returns tenths of a TiB, or whole GiB.
    private long rounded(long bytes) {
        return Math.round(isInTerabytes() ? (double) bytes / 0x1p40 * 10 : (double) bytes / 0x1p30);
    }

    /// Memory is only sold in binary units, so it keeps its usual `GB`.
    private String format(long rounded) {
        return isInTerabytes()
                ? Units.number((double) rounded / 10) + " TiB"
                : Units.count(rounded) + (resource == Resource.MEMORY ? " GB" : " GiB");
    }
}
