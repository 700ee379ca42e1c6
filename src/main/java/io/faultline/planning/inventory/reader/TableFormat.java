package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.Inventory;
import java.util.Optional;
import java.util.function.Consumer;

/// The tables of one tool. An instance collects the rows of all files of an import.
interface TableFormat {

    /// Returns the method that reads a list of VMs, if this tool writes such a header.
    ///
    /// @param name of the sheet or file
    Optional<Consumer<VmRows>> recognizeVms(String name, TableHeader header);

    /// Returns the method that reads any other table of this tool.
    default Optional<Consumer<TableCursor>> recognize(String name, TableHeader header) {
        return Optional.empty();
    }

    /// Returns what has been read, without notes.
    Inventory inventory(ImportNotes notes);
}
