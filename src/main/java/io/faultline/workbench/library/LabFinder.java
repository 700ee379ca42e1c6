package io.faultline.workbench.library;

import io.faultline.lab.Lab;
import io.faultline.lab.reader.LabFolder;
import java.util.Optional;

/// Where labs come from.
@FunctionalInterface
public interface LabFinder {
    /// As it is offered now.
    ///
    /// @throws io.faultline.source.ProblemException when there is no such lab, or it is not sound
    Lab current(String id);

    /// As it was in a revision.
    ///
    /// @throws io.faultline.source.ProblemException when this program cannot read that revision any more
    default Lab pinned(String id, String hash) {
        return current(id);
    }

    /// Returns the revision with which the caller may begin an attempt.
    ///
    /// @param hash empty for the revision that is offered now
    /// @throws io.faultline.source.ProblemException when there is no such lab, or it is not offered to the caller
    default Lab forNewAttempt(String id, String hash) {
        return hash.isEmpty() ? current(id) : pinned(id, hash);
    }

    /// The files of a lab as it is offered now, its solutions among them; empty where there is none.
    default Optional<LabFolder> folder(String id) {
        return Optional.empty();
    }
}
