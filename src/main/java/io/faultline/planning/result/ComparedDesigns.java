package io.faultline.planning.result;

import java.util.List;
import java.util.stream.IntStream;

/// Decides which designs of an assessment are compared side by side. All lists hold indexes, in ascending order.
///
/// @param cards at most three, always with the first and the selected design
/// @param lines the designs that fail more requirements than the first, or for which there is no room
/// @param otherSizes the designs that differ from an earlier one only in size, except the selected one
public record ComparedDesigns(List<Integer> cards, List<Integer> lines, List<Integer> otherSizes) {

    private static final int MOST_CARDS = 3;

    /// Makes the selection.
    ///
    /// @param withSizes whether the other sizes were requested
    public static ComparedDesigns of(List<DesignResult> designs, int selected, boolean withSizes) {
        List<List<?>> outlines =
                designs.stream().<List<?>>map(ComparedDesigns::outline).toList();
        List<Integer> sizes = IntStream.range(0, designs.size())
                .filter(index -> index != selected && outlines.indexOf(outlines.get(index)) < index)
                .boxed()
                .toList();
        List<Integer> offered = IntStream.concat(IntStream.of(selected), IntStream.range(0, designs.size()))
                .distinct()
                .filter(index -> withSizes || !sizes.contains(index))
                .boxed()
                .toList();
        int failed = designs.getFirst().failed().size();
        List<Integer> cards = offered.stream()
                .filter(index ->
                        index == selected || designs.get(index).failed().size() <= failed)
                .limit(MOST_CARDS)
                .sorted()
                .toList();
        return new ComparedDesigns(
                cards, offered.stream().filter(index -> !cards.contains(index)).toList(), sizes);
    }

    /// A size with another verdict is a different answer, and so is the design without purchases.
    private static List<?> outline(DesignResult summary) {
        DesignResult assessed = summary;
        return List.of(
                assessed.design().technologies(),
                assessed.design().storage().kind(),
                assessed.choice().isEmpty(),
                summary.finalState());
    }
}
