package io.faultline.ui.course.roster;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.select.Select;
import io.faultline.account.person.PersonId;
import io.faultline.course.classes.Member;
import io.faultline.course.roster.RosterChoices;
import io.faultline.course.roster.RosterChoices.Choice;
import io.faultline.course.roster.RosterPreview;
import io.faultline.course.roster.RosterRow;
import io.faultline.ui.course.Told;
import io.faultline.ui.course.UndoNotice;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// What a list would do, group by group; the unclear lines come first, for they want a decision.
final class PreviewPane extends Div {

    private final RosterPreview preview;
    private final Runnable changed;
    private final Map<Integer, Choice> lines = new LinkedHashMap<>();
    private final Set<PersonId> leaving = new LinkedHashSet<>();

    PreviewPane(RosterPreview preview, Runnable changed) {
        this.preview = preview;
        this.changed = changed;
        addClassName("preview");
        if (!preview.assumption().isEmpty()) {
            var assumed = new Told();
            assumed.note(preview.assumption(), "If that is wrong, add a header row with the right names.");
            add(assumed);
        }
        problems();
        ambiguous();
        fresh();
        changes();
        gone();
        same();
    }

    RosterChoices choices() {
        return new RosterChoices(lines, leaving);
    }

    private void problems() {
        if (preview.problems().isEmpty()) {
            return;
        }
        var group = new Group(
                "problems",
                Plural.of(preview.problems().size(), "invalid row", "invalid rows"),
                preview.problems().size() == 1 ? "This row will be skipped." : "These rows will be skipped.");
        preview.problems().forEach(problem -> group.add(problem.line(), problem.message(), problem.maybe()));
        add(group);
    }

    private void ambiguous() {
        var rows = preview.rows(RosterRow.Ambiguous.class);
        if (rows.isEmpty()) {
            return;
        }
        var group = new Group(
                "unclear", rows.size() + " ambiguous", "Select the matching learner, or the row will be skipped.");
        rows.forEach(row -> group.add(row.entry().line(), row.entry().name(), row.why(), who(row)));
        add(group);
    }

    private Select<Choice> who(RosterRow.Ambiguous row) {
        var options = new ArrayList<Choice>();
        options.add(new Choice.LeaveOut());
        row.candidates().forEach(person -> options.add(new Choice.ItIs(person.id())));
        if (row.mayBeNew()) {
            options.add(new Choice.SomebodyNew());
        }
        var who = new Select<Choice>();
        who.setItems(options);
        who.setItemLabelGenerator(choice -> words(row, choice));
        who.setAriaLabel(
                "Match for “" + row.entry().name() + "” in row " + row.entry().line());
        who.setValue(options.getFirst());
        who.addValueChangeListener(event -> {
            lines.put(row.entry().line(), event.getValue());
            changed.run();
        });
        return who;
    }

    private static String words(RosterRow.Ambiguous row, Choice choice) {
        return switch (choice) {
            case Choice.LeaveOut _ -> "Skip";
            case Choice.SomebodyNew _ -> "Add as new learner";
            case Choice.ItIs(var id) ->
                row.candidates().stream()
                        .filter(person -> person.id().equals(id))
                        .map(person -> "Match to " + person.name())
                        .findFirst()
                        .orElse("");
        };
    }

    private void fresh() {
        var rows = preview.rows(RosterRow.New.class);
        if (rows.isEmpty()) {
            return;
        }
        var group = new Group("new", rows.size() + " new", "Each learner gets an account and a one-time sign-in code.");
        rows.forEach(row -> group.add(
                row.entry().line(),
                row.entry().name(),
                PreviewWords.ids(row.entry().identity())));
        add(group);
    }

    private void changes() {
        var rows = preview.rows(RosterRow.Changed.class);
        if (rows.isEmpty()) {
            return;
        }
        var group = new Group(
                "changed", rows.size() + " changed", "Their sign-in codes and recovery phrases do not change.");
        rows.forEach(row -> group.add(row.entry().line(), row.person().name(), row.says()));
        add(group);
    }

    private void gone() {
        if (preview.gone().isEmpty() || preview.rows().isEmpty()) {
            return;
        }
        var group = new Group(
                "gone",
                preview.gone().size() + " not in the list",
                "They stay enrolled unless you remove them. Removed learners cannot sign in, but their work is kept. "
                        + UndoNotice.HINT);
        var each = new LinkedHashMap<Member, Checkbox>();
        preview.gone().forEach(member -> each.put(member, left(member)));
        if (each.size() > 1) {
            var all = new Checkbox("Select all");
            all.setAriaLabel("Select all for removal");
            all.addValueChangeListener(event -> each.values().forEach(left -> left.setValue(event.getValue())));
            group.add(0, "", "", all);
        }
        each.forEach((member, left) -> group.add(0, member.person().name(), "", left));
        add(group);
    }

    private Checkbox left(Member member) {
        var left = new Checkbox("Remove");
        left.setAriaLabel("Remove " + member.person().name());
        left.addValueChangeListener(event -> {
            if (event.getValue()) {
                leaving.add(member.person().id());
            } else {
                leaving.remove(member.person().id());
            }
            changed.run();
        });
        return left;
    }

    private void same() {
        var rows = preview.rows(RosterRow.Same.class);
        if (!rows.isEmpty()) {
            add(new Group("same", rows.size() + " unchanged", "Already enrolled with the same details."));
        }
    }
}
