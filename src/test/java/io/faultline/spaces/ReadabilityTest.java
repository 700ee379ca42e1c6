package io.faultline.spaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Reads extents one by one, as somebody would who has never heard of codings, and compares.
@Tag("long")
class ReadabilityTest {
    private static final Resiliency[] KINDS = {
        Resiliency.TWO_WAY_MIRROR, Resiliency.THREE_WAY_MIRROR, Resiliency.DUAL_PARITY, Resiliency.NESTED_TWO_WAY_MIRROR
    };

    @Test
    void aThousandPoolsReadAsTheirExtentsDo() {
        int lost = 0;
        int whole = 0;
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            Resiliency kind = KINDS[random.nextInt(KINDS.length)];
            int servers = kind.minimumServers() + random.nextInt(kind.maximumServers() - kind.minimumServers() + 1);
            int drives = 2 + random.nextInt(6);
            Coding coding = Coding.of(kind, new Shape(servers, drives, random.nextBoolean()));
            long size = (1 + random.nextInt(400)) * 3_000_000_000L;
            Layout layout = Layout.place(coding, size, Drives.alike(servers, drives, 1L << 42))
                    .orElseThrow();

            Stale stale = Stale.NONE.written(
                    layout, some(random, servers * drives, 2), 0, random.nextInt(layout.extents() + 1));
            BitSet away = some(random, servers * drives, 4);
            Readability read = Readability.of(layout, stale, away);

            int unreadable = 0;
            for (int extent = 0; extent < layout.extents(); extent++) {
                unreadable += canBeRead(layout, stale, away, extent) ? 0 : 1;
            }
            assertThat(read.unreadable()).as("seed %d, %s", seed, coding).isEqualTo(unreadable);
            assertThat(read.spare() < 0).isEqualTo(unreadable > 0);
            lost += unreadable > 0 ? 1 : 0;
            whole += read.isWhole() ? 1 : 0;
        }
        assertThat(lost).isBetween(200, 800);
        assertThat(whole).isPositive();
    }

    private static BitSet some(Random random, int drives, int most) {
        BitSet some = new BitSet();
        for (int i = random.nextInt(most + 1); i > 0; i--) {
            some.set(random.nextInt(drives));
        }
        return some;
    }

    /// Solves for what is gone as a person would: again and again, whatever one parity alone can give back.
    private static boolean canBeRead(Layout layout, Stale stale, BitSet away, int extent) {
        Coding coding = layout.coding();
        boolean[] good = new boolean[coding.pieces()];
        for (int piece = 0; piece < good.length; piece++) {
            good[piece] = !away.get(layout.drive(extent, piece)) && !stale.is(extent * good.length + piece);
        }
        int unknown = 0;
        int equations = 0;
        for (int piece = coding.data() + coding.local(); piece < good.length; piece++) {
            equations += good[piece] ? 1 : 0;
        }
        for (int piece = 0; piece < coding.data(); piece++) {
            unknown += good[piece] ? 0 : 1;
        }
        for (int group = 0; group < coding.local(); group++) {
            int run = coding.data() / coding.local();
            boolean helps = false;
            for (int piece = group * run; piece < (group + 1) * run; piece++) {
                helps |= !good[piece];
            }
            unknown -= helps && good[coding.data() + group] ? 1 : 0;
        }
        return unknown <= equations;
    }
}
