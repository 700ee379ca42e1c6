package io.faultline.ui.result;

import io.faultline.ui.course.Count;
import java.math.BigDecimal;
import java.util.List;

/// The points of some checks, before deductions.
record StepScore(BigDecimal earned, int waiting, int possible) {

    static StepScore of(List<Row> rows) {
        return new StepScore(
                rows.stream().map(Row::counted).reduce(BigDecimal.ZERO, BigDecimal::add),
                rows.stream().mapToInt(Row::waiting).sum(),
                rows.stream().mapToInt(Row::possible).sum());
    }

    String text() {
        return Count.pointsOf(earned, possible);
    }
}
