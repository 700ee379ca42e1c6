package io.faultline.units;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PluralTest {

    @Test
    void onlyOneTakesTheSingular() {
        assertThat(Plural.of(0, "host")).isEqualTo("0 hosts");
        assertThat(Plural.of(1, "host")).isEqualTo("1 host");
        assertThat(Plural.grouped(1, "host")).isEqualTo("1 host");
        assertThat(Plural.of(2, "class", "classes")).isEqualTo("2 classes");
    }

    @Test
    void onlyGroupedCountsHaveThousandsSeparators() {
        assertThat(Plural.of(8_001, "VM")).isEqualTo("8001 VMs");
        assertThat(Plural.grouped(8_001, "VM")).isEqualTo("8,001 VMs");
    }
}
