package io.faultline.workbench.live;

import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.replay.Branch;
import io.faultline.workbench.tries.UndoStack;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// What a try has in memory when another one replaces it.
///
/// @param console its entries with their output
/// @param wasRunning whether its clock ran
@NullMarked
public record TryMemory(Branch.Knowledge knowledge, UndoStack undo, List<ConsoleEntry> console, boolean wasRunning) {}
