package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.Inventory;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.List;

/// An inventory, with the reasons to doubt that each of its rows was one VM.
public final class ImportResult {

    private final Inventory inventory;
    private final Inventory oneVmPerRow;
    private final List<Problem> doubts;

    ImportResult(Inventory inventory, Inventory oneVmPerRow, List<Problem> doubts) {
        this.oneVmPerRow = oneVmPerRow;
        this.inventory = inventory;
        this.doubts = List.copyOf(doubts);
    }

    public List<Problem> doubts() {
        return doubts;
    }

    /// Returns the inventory if there is no doubt.
    ///
    /// @throws ProblemException with the first doubt and the command-line options that resolve it
    public Inventory checked() {
        if (!doubts.isEmpty()) {
            throw ProblemException.of(doubts.getFirst());
        }
        return inventory;
    }

    /// Returns the inventory after the user has confirmed that each row is a VM. Its notes keep the doubts.
    public Inventory confirmed() {
        return oneVmPerRow;
    }
}
