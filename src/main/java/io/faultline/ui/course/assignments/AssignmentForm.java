package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.radiobutton.RadioButtonGroup;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.renderer.ComponentRenderer;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.exams.ExamSettings;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.course.exam.ExamFields;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.FormField;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All that a new assignment needs. What is usual stands in it already: choosing a lab is enough.
final class AssignmentForm extends Div {

    private static final int LONGEST_TITLE = 120;

    private final Select<Lab> lab = new Select<>();
    private final Paragraph pinned = new Paragraph();
    private final TextField title = new TextField("Title");
    private final RadioButtonGroup<Mode> mode = new RadioButtonGroup<>("Mode");
    private final DateFields dates;
    private final LateFields late;
    private final FigureField weight = WeightPane.field(BigDecimal.ONE);
    private final ExamFields restrictions;
    private final AttemptFields attempts = new AttemptFields();
    private final RadioButtonGroup<SeedKind> seeds = new RadioButtonGroup<>("Variants");

    /// The mode to return to after a lab that does not offer it.
    private Optional<Mode> preferredMode = Optional.empty();

    AssignmentForm(List<Lab> labs, ExamFields restrictions, LocalTimes times, Instant now) {
        this.restrictions = restrictions;
        addClassName("assignment-form");
        dates = new DateFields(times, now);
        late = new LateFields(dates::late);
        lab.setLabel("Lab");
        lab.setItemLabelGenerator(Lab::title);
        pinned.addClassNames("dim", "s");
        title.setMaxLength(LONGEST_TITLE);
        title.setHelperText("Shown to learners");
        mode.setRenderer(new ComponentRenderer<>(AssignmentForm::told));
        seeds.setItems(SeedKind.values());
        seeds.setItemLabelGenerator(kind -> kind == SeedKind.PER_LEARNER
                ? "A different variant per learner, so that answers cannot be copied"
                : "The same variant for all learners, for class discussion");
        seeds.setValue(SeedKind.PER_LEARNER);
        lab.addValueChangeListener(
                event -> Optional.ofNullable(event.getValue()).ifPresent(this::chosen));
        mode.addValueChangeListener(event -> suit(event.getValue()));
        add(
                section("Lab and mode", lab, pinned, title, mode, weight),
                section("Dates and late penalty", dates, late),
                section("Attempts and variants", attempts, seeds),
                section("Restrictions", restrictions));
        dates.set(DateFields.usual(times, now));
        offer(labs);
    }

    /// The first of them is chosen.
    void offer(List<Lab> labs) {
        lab.setItems(labs);
        labs.stream().findFirst().ifPresent(lab::setValue);
    }

    /// Selects one of the offered labs, in its own first mode.
    void select(Lab wanted) {
        preferredMode = Optional.empty();
        lab.setValue(wanted);
    }

    Optional<Lab> lab() {
        return lab.getOptionalValue();
    }

    Mode mode() {
        return mode.getOptionalValue().orElse(Mode.GUIDED);
    }

    ExamSettings restrictions() {
        return restrictions.settings();
    }

    /// Why it cannot be given, field by field.
    Optional<String> faults() {
        return FormField.faults(
                Stream.of(List.of(weight), dates.fields(), late.fields(), attempts.fields(), restrictions.fields())
                        .flatMap(List::stream)
                        .toList());
    }

    /// Empty while something cannot be read.
    Optional<AssignmentPlan> plan(Lab chosen) {
        return dates.dates()
                .flatMap(set -> attempts.rule()
                        .map(rule -> new AssignmentPlan(
                                chosen.id(),
                                title.getValue(),
                                mode(),
                                set,
                                rule,
                                late.rule(),
                                seeds.getValue(),
                                weight.read().orElse(BigDecimal.ONE))));
    }

    private void chosen(Lab now) {
        pinned.setText("The assignment uses revision " + now.revision()
                + ". Later revisions apply only if you regrade. " + now.minutes() + " min, level " + now.level() + ", "
                + Plural.of(now.points(), "point", "points") + ".");
        boolean scenario = DecisionLab.is(now.id());
        pinned.setVisible(!scenario);
        seeds.setVisible(!scenario && !now.variants().areAlike());
        title.setPlaceholder(now.title());
        Optional<Mode> preferred = preferredMode;
        mode.setItems(now.modes());
        mode.setValue(preferred.filter(now.modes()::contains).orElse(now.modes().getFirst()));
        preferredMode = preferred.or(mode::getOptionalValue);
    }

    private void suit(Mode now) {
        if (now != null) {
            preferredMode = Optional.of(now);
            lab().ifPresent(chosen -> attempts.set(AttemptRule.usual(chosen, now)));
            lab().ifPresent(chosen -> restrictions.suit(chosen.id(), now));
        }
    }

    private static Span told(Mode mode) {
        var name = new Span(mode.shown());
        name.addClassName("mode-name");
        var help = new Span(GivenWords.help(mode));
        help.addClassNames("dim", "s");
        var both = new Span(name, help);
        both.addClassName("mode-told");
        return both;
    }

    private static Section section(String title, Component... fields) {
        var part = new Div(fields);
        part.addClassName("form-fields");
        var section = new Section(new H4(title), part);
        section.addClassName("form-part");
        return section;
    }
}
