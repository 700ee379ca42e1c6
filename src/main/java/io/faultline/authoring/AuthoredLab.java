package io.faultline.authoring;

import java.time.Instant;
import java.util.Optional;

/// A lab written in the browser, as one instructor sees it.
///
/// @param draftVersion counts the changes to its files
/// @param revision the number of the revision that was published last; 0 if none was
public record AuthoredLab(
        String id,
        String title,
        String owner,
        Access access,
        long draftVersion,
        Instant changedAt,
        int revision,
        Optional<Instant> deletedAt) {

    /// What the instructor may do. Each level includes the ones before it.
    public enum Access {
        /// Copy and download it: it is published only to archived classes of the instructor.
        READ,
        /// Edit and publish it: it is published to a class that the instructor manages.
        EDIT,
        /// Delete it.
        OWN;

        public boolean includes(Access other) {
            return compareTo(other) >= 0;
        }
    }
}
