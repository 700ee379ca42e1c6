package io.faultline.workbench.library;

import java.util.List;
import java.util.Optional;

/// Says which of the labs written in the browser are offered to whom. The module `authoring` implements it.
public interface PublishedLabs {
    /// Offers none.
    PublishedLabs NONE = new PublishedLabs() {
        @Override
        public List<Revision> findByClass(long classId) {
            return List.of();
        }

        @Override
        public List<Revision> findForPractice() {
            return List.of();
        }

        @Override
        public Optional<String> findPermitted(String id, String hash) {
            return Optional.empty();
        }
    };

    /// A revision in [LabRevisions].
    record Revision(String id, String hash) {}

    /// Returns the revisions that can be assigned in a class.
    List<Revision> findByClass(long classId);

    /// Returns the revisions that the caller's classes offer for practice, one per lab.
    List<Revision> findForPractice();

    /// Returns the hash of the revision with which the caller may begin an attempt; empty if the caller may not.
    ///
    /// @param hash the revision that is asked for; empty for the one that is offered to the caller
    Optional<String> findPermitted(String id, String hash);
}
