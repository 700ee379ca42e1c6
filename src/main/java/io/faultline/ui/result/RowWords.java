package io.faultline.ui.result;

import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.lab.Question;
import io.faultline.ui.course.marking.RecordAnswer;
import io.faultline.ui.verdict.CheckState;
import io.faultline.ui.verdict.ReadMore;
import io.faultline.ui.verdict.Said;

/// What was asked, what was seen, and why it matters.
final class RowWords extends Div {

    RowWords(Row row) {
        addClassName("row-words");
        boolean lost = row.lost() > 0;
        String expected = lost && row.question().isEmpty() ? "<span class=\"row-label\">Expected: </span>" : "";
        add(new Html("<div class=\"row-title\">" + expected + row.title() + "</div>"));
        String seen = row.seen().isEmpty() && row.told() && row.state() == CheckState.OPEN ? unseen(row) : row.seen();
        if (!seen.isEmpty() && !row.isSelfAssessed()) {
            Paragraph observed = lost ? labeled("Observed", seen) : new Paragraph(seen);
            observed.addClassName("row-seen");
            add(observed);
        }
        row.question()
                .filter(asked -> asked.answered().isGiven())
                .ifPresent(asked -> answer(row, asked.question(), asked));
        row.question()
                .filter(asked -> lost && row.told() && row.state() == CheckState.PARTLY && asked.tries() > 1)
                .filter(_ ->
                        row.grade().filter(grade -> grade.line().isByHand()).isEmpty())
                .ifPresent(asked -> add(labeled(
                        "Points lost",
                        "You needed " + asked.tries() + " tries. Each wrong answer lowers the points.")));
        if (row.isRegraded()) {
            say("row-seen", "A regrade changed the automatic result of this check.");
        }
        row.grade().flatMap(CheckGrade::feedback).ifPresent(this::add);
        if (row.isFromEarlierTry()) {
            say("row-seen", "This answer was given before an undo or retry.");
        }
        Paragraph why = lost && !row.why().isEmpty() ? labeled("Why it matters", row.why()) : new Paragraph(row.why());
        why.addClassName("row-why");
        if (!row.read().isEmpty()) {
            Anchor read = new ReadMore(row.read(), row.name());
            read.addClassName("row-read");
            why.add(row.why().isEmpty() ? "" : " ");
            why.add(read);
        }
        if (!row.why().isEmpty() || !row.read().isEmpty()) {
            add(why);
        }
    }

    static Paragraph labeled(String label, String text) {
        Span name = new Span(label + ": ");
        name.addClassName("row-label");
        return new Paragraph(name, new Span(text));
    }

    private static String unseen(Row row) {
        return row.question()
                .map(asked -> asked.answered().isGiven()
                        ? "Not graded: the rest of the step was not completed."
                        : "Not answered.")
                .orElse("Not done.");
    }

    private void answer(Row row, Question question, Row.Asked asked) {
        // After a regrade, the expected answer of the earlier revision may be the mistake that was corrected.
        boolean showsTruth = row.told() && !row.isRegraded();
        switch (question.kind()) {
            case NUMBER -> add(new Said(question, asked.answered(), showsTruth));
            case CHOICE -> {
                if (question.isPrediction()
                        || row.seen().isEmpty()
                        || (row.lost() > 0 && asked.answered().truth().isEmpty())) {
                    add(new Said(question, asked.answered(), showsTruth));
                }
            }
            case TEXT -> {
                String given = asked.answered().given();
                RecordAnswer.of(given, asked.scenario()).ifPresentOrElse(this::add, () -> say("row-text", given));
                if (!row.rubric().isEmpty()) {
                    add(new Rubric(row.rubric(), row.practice()));
                }
            }
        }
    }

    private void say(String name, String text) {
        Paragraph said = new Paragraph(text);
        said.addClassName(name);
        add(said);
    }
}
