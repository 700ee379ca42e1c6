package io.faultline.planning.workshop;

import io.faultline.planning.result.DesignResult;
import io.faultline.planning.whatif.DesignEdits;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfQuestion;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.source.ProblemException;
import java.util.List;

/// The difference between a design and the values of its what-if page.
///
/// @param before the design's values
public record WhatIfChange(WhatIfSelection page, WhatIfValues before, DesignEdits edits) {

    /// Compares a design with a page whose values are valid.
    public static WhatIfChange of(WhatIfSelection page, DesignResult design) {
        WhatIfQuestion<?> question = page.topic().question();
        WhatIfValues before = question.valuesOf(design);
        return new WhatIfChange(
                page,
                before,
                before.equals(page.values()) ? DesignEdits.NONE : question.changes(before, page.values()));
    }

    public boolean isEmpty() {
        return edits.edits().isEmpty() && edits.skipped().isEmpty();
    }

    /// Returns what a recalculated design has instead of the page's values. The advisor adds what a requirement
    /// needs, such as a witness that the page has removed.
    public List<DesignEdits.Edit> overriddenBy(DesignResult recalculated) {
        WhatIfQuestion<?> question = page.topic().question();
        WhatIfValues now = question.valuesOf(recalculated);
        WhatIfValues result = page.values();
        for (WhatIfOption option : question.options()) {
            if (!edits.skipped().contains(option.label())) {
                result = result.with(option, now.all(option));
            }
        }
        try {
            return question.changes(page.values(), result).edits();
        } catch (ProblemException incompatible) {
            // Another design's values need not fit the rest of the page, such as its failed nodes.
            return List.of();
        }
    }
}
