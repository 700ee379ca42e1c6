package io.faultline.ui.course.marking;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.QuestionRubric;
import io.faultline.course.marks.ManualMark;
import io.faultline.course.marks.MarkGiven;
import io.faultline.course.marks.MarkResult;
import io.faultline.course.marks.MarkingQueue;
import io.faultline.lab.RubricItem;
import io.faultline.testing.Screens;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ViewPackages(classes = MarkFormTest.class)
class MarkFormTest extends BrowserlessTest {

    private final List<MarkGiven> given = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "de-DE | 4,5 | 4.5",
                "de-DE | 0,5 | 0.5",
                "en-US | 4.5 | 4.5",
                "en-US | 4,5 | 4.5",
                "fr-FR | 10 | 10"
            })
    void aMarkWithACommaOrAPointIsSavedAsItIsMeant(String place, String typed, BigDecimal points) {
        var form = form(place);
        points(form).setValue(typed);
        form.save();
        assertThat(given).extracting(MarkGiven::points).containsExactly(points);
    }

    @Test
    void aMarkThatCannotBeReadIsNotSavedAndStays() {
        var form = form("de-DE");
        points(form).setValue("4;5");
        form.save();
        assertThat(given).isEmpty();
        assertThat(points(form).getValue()).isEqualTo("4;5");
        assertThat(Screens.text(form)).contains("Nothing was saved.", "Points: “4;5” is not a number.");
    }

    @Test
    void aMarkThatIsLeftOutIsAskedFor() {
        var form = form("en-GB");
        form.save();
        assertThat(given).isEmpty();
        assertThat(Screens.text(form)).contains("Points: Enter the points, or select rubric items.");
    }

    @Test
    void aScoreNamesItsGraderAndWhatItSelectedInAnEarlierRubric() {
        var mark = new ManualMark(
                "why", BigDecimal.TEN, List.of("old"), "", new PersonId(1), "Tom", Instant.EPOCH, Optional.empty(), 1);
        var rubric = new QuestionRubric(
                List.of(new RubricItem("new", 10, "Names the cost")), List.of(new RubricItem("old", 10, "Says why")));
        var note = new ScoreNote(new MarkingQueue("why", "Why?", 10, rubric, List.of()), mark);
        assertThat(Screens.text(note)).contains("Graded by Tom", "Changed or removed since: Says why (10)");
    }

    @Test
    void aReadOnlyFormSavesNothing() {
        var form = form("en-GB");
        points(form).setValue("4");
        form.makeReadOnly();
        form.save();
        assertThat(given).isEmpty();
    }

    private MarkForm form(String place) {
        UI.getCurrent().setLocale(Locale.forLanguageTag(place));
        var item = new MarkingQueue.Item(
                new AttemptId(1), 1, Optional.empty(), "Because.", Optional.empty(), Optional.empty());
        var queue = new MarkingQueue("why", "Why?", 10, List.of(), List.of(item));
        var form = new MarkForm(
                new QueuePlace(queue, item),
                List.of(),
                mark -> {
                    given.add(mark);
                    return new MarkResult.Done(1);
                },
                () -> {});
        UI.getCurrent().add(form);
        return form;
    }

    private static TextField points(MarkForm form) {
        return Screens.all(form, TextField.class).getFirst();
    }
}
