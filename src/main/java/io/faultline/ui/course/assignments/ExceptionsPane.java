package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.H5;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.account.person.PersonId;
import io.faultline.course.Extensions;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.Member;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The exceptions of an assignment. Learners with the same exception share a card.
final class ExceptionsPane extends Section {

    private record Terms(int extraMinutes, Optional<Integer> attempts, String reason) {}

    private final Extensions extensions;
    private final Assignment given;
    private final List<Allowance> allowances;
    private final List<Member> candidates;
    private final Div form = new Div();

    /// @param roster including withdrawn learners, who are offered only while they have an exception
    ExceptionsPane(
            Extensions extensions,
            Assignment given,
            List<Allowance> allowances,
            List<Member> roster,
            Instant now,
            boolean editable) {
        this.extensions = extensions;
        this.given = given;
        this.allowances = allowances;
        Map<PersonId, Allowance> byLearner =
                allowances.stream().collect(Collectors.toMap(Allowance::learner, Function.identity()));
        candidates = roster.stream()
                .filter(member ->
                        member.isIn() || byLearner.containsKey(member.person().id()))
                .sorted(Comparator.comparing(member -> member.person().name(), String.CASE_INSENSITIVE_ORDER))
                .toList();
        addClassName("exceptions");
        var says = new Span(
                allowances.isEmpty()
                        ? "The same settings apply to all learners."
                        : "These exceptions replace the class settings.");
        says.addClassNames("dim", "s");
        var head = new Div(new H4("Exceptions"), says);
        head.addClassName("group-head");
        var cards = new Div();
        cards.addClassName("exception-cards");
        groups(byLearner).forEach((terms, members) -> cards.add(card(terms, members, now, editable)));
        add(head, cards, form);
        if (editable && !candidates.isEmpty()) {
            closeForm();
        }
    }

    private Map<Terms, List<Member>> groups(Map<PersonId, Allowance> byLearner) {
        Map<Terms, List<Member>> groups = new LinkedHashMap<>();
        for (Member member : candidates) {
            Allowance allowance = byLearner.get(member.person().id());
            if (allowance != null) {
                var terms = new Terms(allowance.extraMinutes(), allowance.attempts(), allowance.reason());
                groups.computeIfAbsent(terms, _ -> new ArrayList<>()).add(member);
            }
        }
        return groups;
    }

    private void closeForm() {
        form.removeAll();
        var add = new NativeButton("Add exception…", _ -> openForm());
        add.addClassNames("btn", "small");
        form.add(add);
    }

    private ExceptionForm openForm() {
        var opened = new ExceptionForm(extensions, given, candidates, allowances, this::closeForm);
        form.removeAll();
        form.add(opened);
        return opened;
    }

    private Article card(Terms terms, List<Member> members, Instant now, boolean editable) {
        var shared =
                new Allowance(members.getFirst().person().id(), terms.extraMinutes(), terms.attempts(), terms.reason());
        String who = ExceptionWords.who(members);
        var what = new Paragraph(ExceptionWords.of(shared));
        what.addClassName("s");
        var until = new Paragraph(ExceptionWords.until(given.dates(), shared, LocalTimes.ofBrowser(), now));
        until.addClassNames("num", "xs");
        var why = new Paragraph("“" + terms.reason() + "”");
        why.addClassNames("dim", "s");
        var card = new Article(new H5(who), what, until, why);
        card.addClassName("exception");
        if (members.size() > ExceptionWords.MAX_NAMES) {
            var names = new NativeDetails("Names", new Paragraph(ExceptionWords.names(members)));
            names.addClassName("s");
            card.add(names);
        }
        if (editable) {
            var edit = new NativeButton("Edit…", _ -> openForm().edit(members, shared));
            edit.addClassNames("btn", "small");
            edit.setAriaLabel("Edit the exception for " + who);
            var remove = new NativeButton("Remove…", _ -> askToRemove(extensions, given, members));
            remove.addClassNames("btn", "small");
            remove.setAriaLabel("Remove the exception for " + who);
            var acts = new Div(edit, remove);
            acts.addClassName("act");
            card.add(acts);
        }
        return card;
    }

    static void askToRemove(Extensions extensions, Assignment given, List<Member> members) {
        String who = ExceptionWords.who(members);
        Set<PersonId> learners =
                members.stream().map(member -> member.person().id()).collect(Collectors.toSet());
        new Question(
                        "Remove the exception for " + who + "?",
                        "The class settings will apply. A submission that was on time may become late, and an attempt "
                                + "in progress is submitted if the assignment has closed.",
                        "Cancel",
                        "Remove exception",
                        () -> {
                            extensions.remove(given.id(), learners);
                            Said.done("The exception for " + who + " was removed.");
                            Desk.again();
                        })
                .open();
    }
}
