package io.faultline.planning.result;

import io.faultline.planning.result.ArchitectureChoice.Role;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides which designs of an assessment are compared side by side. All lists hold indexes, in ascending order.
///
/// The first design and the recommendation always have a column, and so has the [ConfirmedAlternative]. The remaining
/// columns go to the selected design, then to the added ones from the latest, and then to those that meet everything.
/// An Unknown design gets none of them while an architecture that meets everything is only listed.
///
/// @param columns at most three, always with the first and the selected design
/// @param lines the other designs, except the sizes that were not requested
/// @param otherSizes the designs that differ from an earlier one only in size, except the selected one
/// @param nextReplaced the column that gives way to an added design; empty while there is room
public record ComparedDesigns(
        List<Integer> columns, List<Integer> lines, List<Integer> otherSizes, Optional<Integer> nextReplaced) {

    private static final int MOST_COLUMNS = 3;

    /// Makes the selection.
    ///
    /// @param withSizes whether the other sizes were requested
    public static ComparedDesigns of(List<DesignResult> designs, int selected, boolean withSizes) {
        List<Integer> all = IntStream.range(0, designs.size()).boxed().toList();
        List<Integer> preferred = Stream.of(
                        permanent(designs),
                        Stream.of(selected),
                        all.reversed().stream().filter(index -> Role.ADDED.isOf(designs.get(index))))
                .flatMap(indexes -> indexes)
                .distinct()
                .toList();
        List<List<?>> outlines =
                designs.stream().<List<?>>map(ComparedDesigns::outline).toList();
        List<Integer> sizes = all.stream()
                .filter(index -> !preferred.contains(index) && outlines.indexOf(outlines.get(index)) < index)
                .toList();
        List<Integer> offered = all.stream()
                .filter(index -> withSizes || !sizes.contains(index))
                .toList();
        int failed = designs.getFirst().failed().size();
        boolean confirmedListed = listsConfirmedArchitecture(designs.getFirst());
        Stream<Integer> others = offered.stream()
                .filter(index -> !confirmedListed || designs.get(index).finalState() != VerdictState.UNKNOWN)
                .filter(index -> designs.get(index).failed().size() <= failed)
                .sorted(Comparator.comparing(index -> !ConfirmedAlternative.meetsEverything(designs.get(index))));
        List<Integer> columns = Stream.concat(preferred.stream(), others)
                .distinct()
                .limit(MOST_COLUMNS)
                .toList();
        return new ComparedDesigns(
                columns.stream().sorted().toList(),
                offered.stream().filter(index -> !columns.contains(index)).toList(),
                sizes,
                columns.stream().skip(MOST_COLUMNS - 1L).findFirst());
    }

    private static boolean listsConfirmedArchitecture(DesignResult first) {
        return first.choice().stream()
                .flatMap(choice -> choice.others().stream())
                .flatMap(other -> other.best().stream())
                .anyMatch(ArchitectureChoice.BestDesign::meetsEverything);
    }

    /// Returns the designs that never give way. One column remains for the user's choice.
    private static Stream<Integer> permanent(List<DesignResult> designs) {
        return Stream.of(
                        Stream.of(0),
                        IntStream.range(0, designs.size())
                                .filter(index -> Role.RECOMMENDED.isOf(designs.get(index)))
                                .limit(1)
                                .boxed(),
                        ConfirmedAlternative.of(designs).map(ConfirmedAlternative::index).stream())
                .flatMap(indexes -> indexes)
                .distinct()
                .limit(MOST_COLUMNS - 1L);
    }

    /// A size with another verdict is a different answer, and so is the design without purchases.
    private static List<?> outline(DesignResult design) {
        return List.of(
                design.design().technologies(),
                design.design().storage().kind(),
                design.choice().isEmpty(),
                design.finalState());
    }
}
