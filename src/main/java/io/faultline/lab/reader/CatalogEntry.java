package io.faultline.lab.reader;

import java.util.List;

/// A lab's place in the catalogue.
///
/// @param line where it stands in catalog.yaml
/// @param section the technology under which it is listed; empty for none
/// @param feature Microsoft's names of the features that it teaches; may be empty
/// @param objectives what the learner can do afterward
/// @param prerequisites IDs of the labs that are recommended before it
/// @param tags what search finds it by, besides its texts
public record CatalogEntry(
        String id,
        Status status,
        int line,
        String section,
        String feature,
        List<String> objectives,
        List<String> prerequisites,
        SearchTags tags) {

    public CatalogEntry {
        objectives = List.copyOf(objectives);
        prerequisites = List.copyOf(prerequisites);
    }

    /// Search terms that are kept outside the lab, so that changing them makes no new revision.
    ///
    /// @param events IDs of Windows events that occur in the lab
    /// @param exams certification objectives, each with the name of its exam
    public record SearchTags(List<String> keywords, List<Long> events, List<String> exams) {
        public static final SearchTags NONE = new SearchTags(List.of(), List.of(), List.of());

        public SearchTags {
            keywords = List.copyOf(keywords);
            events = List.copyOf(events);
            exams = List.copyOf(exams);
        }
    }

    /// How far a lab is.
    public enum Status {
        DRAFT("draft"),
        BETA("beta"),
        ACTIVE("active"),
        RETIRED("retired"),
        /// A customer of the final exam, which is not offered on its own.
        EXAM("exam");

        private final String label;

        Status(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }
}
