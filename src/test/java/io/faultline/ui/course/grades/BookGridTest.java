package io.faultline.ui.course.grades;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.grid.Grid;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BookGridTest {
    private final BookGrid grid = new BookGrid(List.of(), _ -> {});

    @Test
    void anOpenScoreSheetReplacesTheDetailColumns() {
        show(3);
        grid.setSheetOpen(true);
        assertThat(headers()).containsExactly("Learner", "Status", "Final");
        grid.setSheetOpen(false);
        assertThat(headers()).containsExactly("Learner", "Status", "Final", "Automatic", "Manual", "Steps");
    }

    @Test
    void theSingleStepOfAnIncidentHasNoColumn() {
        show(1);
        assertThat(headers()).contains("Automatic").doesNotContain("Steps");
    }

    private void show(int steps) {
        var grade = Rows.begun("Ada");
        var line = new BookLine(
                grade.learner(),
                "Ada",
                "Ada",
                "",
                false,
                grade.status(),
                List.of(),
                0,
                steps,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BigDecimal.ZERO,
                false,
                false,
                Optional.empty(),
                false,
                Optional.empty(),
                List.of());
        grid.show(List.of(new LearnerTableRow(grade.row().learner(), line, Optional.empty(), Optional.empty(), false)));
    }

    private List<String> headers() {
        return grid.getColumns().stream()
                .filter(Grid.Column::isVisible)
                .map(Grid.Column::getHeaderText)
                .toList();
    }
}
