package io.faultline.workbench.library;

import io.faultline.lab.Lab;
import io.faultline.lab.reader.CatalogEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/// The labs on offer, grouped by technology. Sections are in the order in which the catalog first names them.
public final class LearningPath {

    /// A lab with its catalog entry.
    public record Item(Lab lab, CatalogEntry entry) {

        /// Returns the title as it appears in everyone's first attempt. A title can contain a variant's values.
        public String title() {
            return lab.variant(1).text(lab.title());
        }
    }

    private final SequencedMap<String, List<Item>> sections = new LinkedHashMap<>();

    public LearningPath(List<Item> items) {
        items.forEach(item -> sections.computeIfAbsent(item.entry().section(), _ -> new ArrayList<>())
                .add(item));
        sections.replaceAll((_, labs) -> List.copyOf(labs));
    }

    /// Returns the labs by the title of their section, which is empty for labs without one.
    public SequencedMap<String, List<Item>> sections() {
        return Collections.unmodifiableSequencedMap(sections);
    }

    public List<Item> items() {
        return sections.values().stream().flatMap(List::stream).toList();
    }

    /// Returns the prerequisites of a lab that are on offer.
    public List<Item> prerequisites(Item item) {
        return items().stream()
                .filter(other ->
                        item.entry().prerequisites().contains(other.lab().id()))
                .toList();
    }

    /// Returns the first lab after the given one that is not completed, continuing from the start after the last.
    ///
    /// @param completed IDs of the labs to skip
    public Optional<Item> next(String labId, Set<String> completed) {
        List<Item> items = items();
        int position = items.stream().map(item -> item.lab().id()).toList().indexOf(labId);
        return Stream.concat(items.stream().skip(position + 1L), items.stream().limit(Math.max(0, position)))
                .filter(item -> !completed.contains(item.lab().id()))
                .findFirst();
    }
}
