package io.faultline.ui.shell.start;

import com.vaadin.flow.component.Composite;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.lab.Lab;
import io.faultline.ui.shell.signin.Doorway;
import io.faultline.ui.verdict.ModeWords;

/// Asks before an exam begins, and says what it will be like.
final class ExamDoor extends Composite<Doorway> {

    private final Lab lab;

    /// @param begin opens the attempt; it is called once
    ExamDoor(Lab lab, Runnable begin) {
        this.lab = lab;
        var facts = new UnorderedList();
        facts.addClassName("exam-facts");
        ModeWords.beforeExam(lab, ModeWords.SCORE_AFTER_SUBMISSION).forEach(fact -> facts.add(new ListItem(fact)));
        facts.add(new ListItem("This is practice. It does not count toward a grade."));
        var on = new NativeButton("Start exam", click -> {
            click.getSource().setEnabled(false);
            begin.run();
        });
        on.addClassNames("btn", "primary", "big");
        var back = new Anchor("/", "Cancel");
        back.addClassNames("btn", "big");
        var act = new Div(on, back);
        act.addClassName("act");
        getContent().put(facts, act);
    }

    @Override
    protected Doorway initContent() {
        return new Doorway("Take “" + lab.variant(1).text(lab.title()) + "” as an exam?");
    }
}
