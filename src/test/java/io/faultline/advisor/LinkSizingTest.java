package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkSizingTest {

    private static final long MB = 1L << 20;
    private static final long MBIT = 1_000_000;

    @ParameterizedTest
    @CsvSource({
        "0, 0 Mbit/s",
        "1, 0.000011 Mbit/s",
        "1048576, 11 Mbit/s",
        "10485760, 110 Mbit/s",
        "104857600, 1.1 Gbit/s",
        "12500000, 130 Mbit/s",
        "12500001, 140 Mbit/s"
    })
    void requiredBandwidthIncludesHeadroomAndRoundsUpToTwoDigits(long writeBytes, String required) {
        assertThat(LinkSizing.format(LinkSizing.requiredBitsPerSecond(writeBytes, ProductLimits.shipped())))
                .isEqualTo(required);
    }

    @Test
    void requiredBandwidthDoesNotOverflow() {
        assertThat(LinkSizing.requiredBitsPerSecond(Long.MAX_VALUE, ProductLimits.shipped()))
                .isEqualTo(Long.MAX_VALUE);
    }

    @ParameterizedTest
    @CsvSource({"300, 8, 100, 502", "30, 8, 100, 51", "30, 1, 100000, 31"})
    void dataLossIsTheFrequencyPlusTheTransferTime(long frequency, long writeMb, long linkMbit, long seconds) {
        assertThat(dataLoss(frequency, writeMb, linkMbit)).hasSeconds(seconds);
    }

    @ParameterizedTest
    @CsvSource({"0, 100", "8, 0", "0, 0", "50, 10"})
    void anUnknownOrSlowLinkCountsAsOneWithExactlyTheHeadroom(long writeMb, long linkMbit) {
        assertThat(dataLoss(300, writeMb, linkMbit)).hasSeconds(531);
    }

    private static Duration dataLoss(long frequency, long writeMb, long linkMbit) {
        return LinkSizing.dataLoss(
                Duration.ofSeconds(frequency), writeMb * MB, linkMbit * MBIT, ProductLimits.shipped());
    }
}
