package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A history is known by what happened in it, not by how its events are written down.
class HappeningTest {
    enum Way {
        LAND,
        SEA
    }

    interface Fact {}

    record Place(String name, int number) {}

    @Test
    void anOlderAndANewerShapeOfTheSameEventSayTheSame() {
        record Before() {
            record Moved(Place to, long bytes) implements Fact {}
        }
        record After() {
            record Moved(
                    long bytes,
                    Place to,
                    boolean forced,
                    int tries,
                    List<Place> over,
                    Optional<Place> back,
                    @Usual("LAND") Way way,
                    @Aside String told)
                    implements Fact {}
        }
        Place there = new Place("B", 2);
        long before = Happening.of(new Before.Moved(there, 7));
        assertThat(Happening.of(new After.Moved(
                        7, there, false, 0, List.of(), Optional.empty(), Way.LAND, "To the other one.")))
                .isEqualTo(before);
        assertThat(Happening.of(new After.Moved(7, there, true, 0, List.of(), Optional.empty(), Way.LAND, "")))
                .isNotEqualTo(before);
        assertThat(Happening.of(new After.Moved(7, there, false, 0, List.of(), Optional.empty(), Way.SEA, "")))
                .isNotEqualTo(before);
        assertThat(Happening.of(new After.Moved(7, there, false, 0, List.of(there), Optional.empty(), Way.LAND, "")))
                .isNotEqualTo(before);
    }

    @Test
    void whatDiffersSaysSomethingElse() {
        record Moved(Place from, Place to) {}
        record Lost(Place from, Place to) {}
        Place one = new Place("A", 0);
        Place other = new Place("B", 0);
        assertThat(List.of(
                        Happening.of(new Moved(one, other)),
                        Happening.of(new Moved(other, one)),
                        Happening.of(new Moved(one, one)),
                        Happening.of(new Lost(one, other))))
                .doesNotHaveDuplicates();
    }

    @Test
    void aPlaceInAListCounts() {
        record Ordered(List<Integer> numbers) {}
        assertThat(List.of(
                        Happening.of(new Ordered(List.of())),
                        Happening.of(new Ordered(List.of(0))),
                        Happening.of(new Ordered(List.of(0, 0))),
                        Happening.of(new Ordered(List.of(0, 1))),
                        Happening.of(new Ordered(List.of(1, 0)))))
                .doesNotHaveDuplicates();
    }
}
