/// Exports and deletes the data of a learner ([LearnerData]), and deletes classes ([ClassDeletion]).
///
/// ```
///   present --delete--> hidden --after a day, or at the owner's request--> erased
///      ^------undo--------'
/// ```
///
/// This module reads and deletes the rows of other modules with its own SQL. Deletion follows the foreign keys of
/// the schema, so it covers a new table by itself; for the export, a new table must be added to `ExportedTable`.
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "account",
            "account :: access",
            "account :: person",
            "course",
            "course :: *",
            "lab",
            "workbench",
            "workbench :: *",
            "planning.workshop"
        })
package io.faultline.privacy;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
