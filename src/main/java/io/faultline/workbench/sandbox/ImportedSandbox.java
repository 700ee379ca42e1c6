package io.faultline.workbench.sandbox;

import io.faultline.workbench.model.AttemptId;
import java.util.List;

/// A sandbox that was created from a file.
///
/// @param warnings values of the file that exceed a Microsoft limit or are not simulated as written
public record ImportedSandbox(AttemptId id, List<String> warnings) {

    public ImportedSandbox {
        warnings = List.copyOf(warnings);
    }
}
