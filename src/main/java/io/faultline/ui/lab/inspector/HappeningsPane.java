package io.faultline.ui.lab.inspector;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.kernel.SimTime;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.text.EventLine;
import io.faultline.ui.lab.pane.AttemptLog;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.RoutineSwitch;
import io.faultline.ui.lab.pane.SeenPane;
import io.faultline.ui.lab.words.Levels;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.Attempt;
import java.time.LocalTime;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/// What happened in truth, whether a host noticed or not, under the names that labs and scripts use. A click asks why.
final class HappeningsPane extends SeenPane {
    private final LocalTime startsAt;
    private final AttemptLog log;
    private final LongConsumer why;
    private final Predicate<Glance> explains;
    private final RoutineSwitch routine;
    private final Paragraph none = new Paragraph();
    private final NewestFirst<EventLine> list = new NewestFirst<>(this::item);

    HappeningsPane(Attempt attempt, LongConsumer why, Predicate<Glance> explains) {
        this.explains = explains;
        this.startsAt = attempt.startsAt();
        this.log = new AttemptLog(attempt.stretches());
        this.why = why;
        routine = new RoutineSwitch(log, () -> last().ifPresent(this::draw));
        none.addClassName("faint");
        add(routine, none, list);
    }

    @Override
    protected void draw(Glance glance) {
        routine.show(glance);
        boolean hidden = !explains.test(glance);
        list.show(hidden ? List.of() : log.newest(glance, NewestFirst.MOST));
        none.setText(hidden ? WhyTab.HIDDEN : "No events yet.");
        none.setVisible(list.getComponentCount() == 0);
    }

    @Override
    protected void goOn(Glance later) {}

    private ListItem item(EventLine line) {
        Span level = new Span(
                new Glyph(Levels.mark(line.level())), new Span(line.level().toString()));
        level.addClassNames("st", Levels.tone(line.level()));
        Span time = new Span(Moments.timeOfDay(new SimTime(line.at()), startsAt));
        time.addClassNames("num", "faint");
        Div head = new Div(level, time);
        head.addClassName("event-head");
        NativeButton text = new NativeButton(line.text(), click -> why.accept(line.seq()));
        text.addClassName("why-what");
        Code event = new Code(line.name());
        event.addClassNames("xs", "faint");
        return new ListItem(head, text, event);
    }
}
