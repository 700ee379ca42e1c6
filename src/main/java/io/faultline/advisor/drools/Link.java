package io.faultline.advisor.drools;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Told;

/// A rate that is there against one that is needed, both in bits a second; 0 means that nobody knows.
///
/// @param neededBits   the write rate
/// @param requiredBits the write rate with headroom, from [LinkSizing#requiredBitsPerSecond]
public record Link(Kind kind, long bitsPerSecond, long neededBits, long requiredBits) implements Fact {

    /// In bits.
    private static final long MEGABYTE = 8L << 20;

    /// Which of the networks that the rules weigh.
    public enum Kind {
        BETWEEN_SITES("Between the sites"),
        TO_AZURE("To Azure"),
        STORAGE("Storage network");

        private final String title;

        Kind(String title) {
            this.title = title;
        }
    }

    static Link of(Kind kind, long bitsPerSecond, long writeBytesPerSecond, ProductLimits limits) {
        return new Link(
                kind,
                bitsPerSecond,
                writeBytesPerSecond * Byte.SIZE,
                LinkSizing.requiredBitsPerSecond(writeBytesPerSecond, limits));
    }

    /// Returns whether the link has the required bandwidth, including headroom.
    public Told sufficient() {
        return requiredBits == 0 ? Told.UNKNOWN : atLeastBits(requiredBits);
    }

    /// Returns the required bandwidth as the end of a sentence, `: 11 Mbit/s`, or nothing if the write rate is unknown.
    public String required() {
        return requiredBits == 0 ? "" : ": " + LinkSizing.format(requiredBits);
    }

    public Told atLeastBits(long minimum) {
        return bitsPerSecond == 0 ? Told.UNKNOWN : Told.of(bitsPerSecond >= minimum);
    }

    public Told carries() {
        return bitsPerSecond == 0 || neededBits == 0 ? Told.UNKNOWN : Told.of(bitsPerSecond >= neededBits);
    }

    public Told atLeastGbit(long gigabits) {
        return atLeastBits(gigabits * 1_000_000_000L);
    }

    /// Whether the VMs together write more than that; said of the line between the sites alone, and so once.
    public boolean writesOver(int megabytes) {
        return kind == Kind.BETWEEN_SITES && neededBits > megabytes * MEGABYTE;
    }

    /// Returns the write rate in bytes per second for the link between the sites and 0 for the others, so that a rule
    /// about the write rate reports once.
    public long siteWriteBytes() {
        return kind == Kind.BETWEEN_SITES ? neededBits / Byte.SIZE : 0;
    }

    public String written() {
        return Math.round(neededBits / (double) MEGABYTE) + " MB/s";
    }

    /// The end of a sentence: `: 8 Mbit/s`; nothing while nobody knows.
    public String needed() {
        return neededBits == 0 ? "" : ": " + Math.round(neededBits / 1e6) + " Mbit/s";
    }

    @Override
    public String words() {
        String there = bitsPerSecond == 0 ? Told.UNKNOWN.words() : Math.round(bitsPerSecond / 1e6) + " Mbit/s";
        return kind.title + ": " + there
                + (neededBits == 0 ? "" : ", VMs write " + Math.round(neededBits / 1e6) + " Mbit/s");
    }
}
