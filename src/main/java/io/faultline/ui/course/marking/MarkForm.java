package io.faultline.ui.course.marking;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextArea;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.course.marks.ManualMark;
import io.faultline.course.marks.MarkGiven;
import io.faultline.course.marks.MarkResult;
import io.faultline.ui.course.Told;
import io.faultline.ui.course.grades.ConflictWords;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.FormField;
import java.util.List;
import java.util.function.Function;

/// Rubric, points and comment for one answer.
final class MarkForm extends Div {

    private static final int LONGEST = 2_000;

    private final QueuePlace place;
    private final Function<MarkGiven, MarkResult> give;
    private final Runnable saved;
    private final RubricKeys keys;
    private final FigureField points;
    private final TextArea comment = new TextArea("Comment for the learner");
    private final Drafts drafts = new Drafts(comment);
    private final Told told = new Told();
    private final NativeButton save = new NativeButton("Save and next");
    private Draft draft;
    private long version;
    private boolean filling;
    private boolean readOnly;

    /// @param earlier comments given before, the latest first
    /// @param saved   called when the mark is given
    MarkForm(QueuePlace place, List<String> earlier, Function<MarkGiven, MarkResult> give, Runnable saved) {
        this.place = place;
        this.give = give;
        this.saved = saved;
        addClassName("mark-form");
        var given = place.item().mark();
        version = given.map(ManualMark::version).orElse(0L);
        draft = Draft.of(given);
        keys = new RubricKeys(
                place.queue().rubric(),
                item -> take(
                        draft.toggle(item, place.queue().rubric(), place.queue().points())));
        int possible = place.queue().points();
        points = new FigureField("Points", 0, possible).withDecimals(2).in("of " + possible);
        points.need("Enter the points, or select rubric items.");
        points.addValueChangeListener(_ -> typed(draft.worth(points.read())));
        comment.setMaxLength(LONGEST);
        comment.setWidthFull();
        comment.setMinRows(1);
        comment.setMaxRows(6);
        comment.setValueChangeMode(ValueChangeMode.EAGER);
        comment.addValueChangeListener(event -> said(event.getValue()));
        save.addClickListener(_ -> save());
        save.addClassNames("btn", "primary");
        var hint = new Span("Ctrl + Enter");
        hint.addClassName("kbd");
        hint.getElement().setAttribute("aria-hidden", "true");
        save.add(hint);
        var foot = new Div(told, comment, points, save);
        foot.addClassName("mark-foot");
        given.ifPresent(mark -> add(new ScoreNote(place.queue(), mark)));
        add(keys, new EarlierComments(earlier, this::append), foot);
        fill();
        drafts.at(place.item().attempt(), place.queue().check());
        drafts.read(this::back);
    }

    /// Shows the score without a way to change it.
    void makeReadOnly() {
        readOnly = true;
        keys.setEnabled(false);
        points.setReadOnly(true);
        comment.setReadOnly(true);
        save.setVisible(false);
    }

    /// The key of a rubric item was pressed, counted from 1.
    void press(int number) {
        var rubric = place.queue().rubric();
        if (!readOnly && number >= 1 && number <= rubric.size()) {
            take(draft.toggle(rubric.get(number - 1), rubric, place.queue().points()));
        }
    }

    void save() {
        if (readOnly) {
            return;
        }
        var fault = FormField.faults(points);
        if (fault.isPresent()) {
            told.refuse("Nothing was saved.", fault.get());
            return;
        }
        var given = new MarkGiven(
                place.queue().check(),
                draft.points().orElseThrow(),
                draft.met(place.queue().rubric()),
                draft.comment(),
                version);
        switch (give.apply(given)) {
            case MarkResult.Done _ -> {
                drafts.drop();
                saved.run();
            }
            case MarkResult.Refused(var why) -> told.refuse("Nothing was saved.", why);
            case MarkResult.Conflict(var theirs) -> {
                version = theirs.map(MarkResult.Decision::version).orElse(0L);
                drafts.keep(draft);
                told.refuse(
                        "This answer was graded while you were editing it.",
                        ConflictWords.of(theirs)
                                + " Your entries are still in the form. Save again to overwrite the other score.");
                save.setText("Overwrite");
            }
        }
    }

    private void back(Draft found) {
        if (!readOnly && !found.isLike(draft)) {
            draft = found;
            fill();
            told.note("Your unsaved draft was restored.", "");
        }
    }

    private void append(String words) {
        comment.setValue(draft.comment().isBlank() ? words : draft.comment().strip() + " " + words);
        comment.focus();
    }

    private void take(Draft next) {
        draft = next;
        drafts.keep(next);
        fill();
    }

    private void typed(Draft next) {
        if (!filling) {
            draft = next;
            drafts.keep(next);
        }
    }

    /// The browser keeps the words by itself.
    private void said(String words) {
        if (!filling) {
            draft = draft.saying(words);
        }
    }

    private void fill() {
        filling = true;
        keys.show(draft);
        points.show(draft.points());
        comment.setValue(draft.comment());
        filling = false;
    }
}
