package io.faultline.ui.lab.tries;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.coordination.gate.WorkFutures;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.PageGuard;
import io.faultline.ui.verdict.PurposeLabel;
import io.faultline.ui.work.PageTask;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Standings;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptTry;
import io.faultline.workbench.model.Standing;
import io.faultline.workbench.model.TrySummary;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Lists the tries of an attempt and compares two: those of `?a=N&b=N`, or else the current one and its source.
@Route(value = "tries/:attempt", layout = MainLayout.class)
@PageTitle("Compare tries · Faultline")
@RolesAllowed({"LEARNER", "INSTRUCTOR"})
class TriesView extends Div implements BeforeEnterObserver {
    private final Workbench workbench;
    private final Standings standings;

    TriesView(Workbench workbench, Standings standings) {
        this.workbench = workbench;
        this.standings = standings;
        addClassName("tries");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        Optional<AttemptId> id = event.getRouteParameters().get("attempt").flatMap(AttemptId::read);
        if (id.isEmpty()) {
            event.rerouteToError(NotFoundException.class);
            return;
        }
        List<AttemptTry> tries = workbench.tries(id.get());
        AttemptTry current = tries.getLast();
        Attempt attempt = workbench.enter(current.id());
        PageGuard.closeWhen(event.getUI(), workbench, attempt::withheldBy);
        var back = new Anchor("/bench/" + current.id(), "Open current try");
        back.addClassNames("btn", "primary");
        var head = new Div(new H1("Tries of “" + attempt.title() + "”"), back);
        head.addClassName("tries-head");
        add(head);
        add(new Paragraph(PurposeLabel.of(attempt.purpose()) + "."));
        attempt.otherOwner().ifPresent(name -> add(new Paragraph("Learner: " + name)));
        if (tries.size() < 2) {
            add(new Paragraph("There is only one try. In guided and assisted labs and in the sandbox, select a past "
                    + "moment on the timeline and then Try again from here."));
            return;
        }
        AttemptTry first = selected(event, "a", tries, current.source());
        AttemptTry second = selected(event, "b", tries, current.number());
        compare(attempt, first, second);
        add(new H2("All tries"), list(attempt, tries, first, second));
    }

    private static AttemptTry selected(BeforeEnterEvent event, String name, List<AttemptTry> tries, int otherwise) {
        String wanted = event.getLocation()
                .getQueryParameters()
                .getSingleParameter(name)
                .orElse("");
        return tries.stream()
                .filter(one -> Integer.toString(one.number()).equals(wanted))
                .findFirst()
                .orElse(tries.get(otherwise - 1));
    }

    private void compare(Attempt attempt, AttemptTry first, AttemptTry second) {
        var status = new Paragraph();
        var place = new Div(status);
        add(new H2("Try " + first.number() + " compared with try " + second.number()), place);
        Supplier<CompletableFuture<List<Optional<TrySummary>>>> summaries = () -> {
            status.setText("Replaying both tries…");
            var one = workbench.summarize(first.id());
            var other = workbench.summarize(second.id());
            return WorkFutures.cancelling(one, WorkFutures.cancelling(other, one.thenCombine(other, List::of)));
        };
        new PageTask(place).start(summaries, status::setText, result -> {
            var both = result.join();
            place.removeAll();
            place.add(
                    both.stream().allMatch(Optional::isPresent)
                            ? new TryComparison(
                                    new TryComparison.Side(
                                            first.number(), both.getFirst().orElseThrow()),
                                    new TryComparison.Side(
                                            second.number(), both.getLast().orElseThrow()),
                                    attempt.startsAt())
                            : new Paragraph(
                                    "These tries cannot be replayed, because their lab is no longer available."));
        });
    }

    private OrderedList list(Attempt attempt, List<AttemptTry> tries, AttemptTry first, AttemptTry second) {
        Map<AttemptId, String> points = standings
                .of(tries.stream().map(AttemptTry::id).toList())
                .stream()
                .collect(Collectors.toMap(
                        Standing::attempt, s -> ", " + s.earned() + " of " + s.possible() + " points"));
        var list = new OrderedList();
        list.addClassName("try-list");
        for (AttemptTry one : tries) {
            String origin = one.source() == 0
                    ? "From the start"
                    : "From try " + one.source() + " at " + Moments.timeOfDay(one.branchedAt(), attempt.startsAt());
            var item = new ListItem(
                    new Anchor("/bench/" + one.id(), "Try " + one.number()),
                    new Span(origin + points.getOrDefault(one.id(), "")));
            if (one.equals(tries.getLast())) {
                var tag = new Span(attempt.lab().isPresent() ? "Counts" : "Current");
                tag.addClassName("tag");
                item.add(tag);
            }
            if (!one.equals(first) && !one.equals(second)) {
                for (AttemptTry other : List.of(first, second)) {
                    var link = new Anchor(
                            "/tries/" + attempt.id() + "?a=" + Math.min(one.number(), other.number()) + "&b="
                                    + Math.max(one.number(), other.number()),
                            "Compare with try " + other.number());
                    link.addClassNames("btn", "small");
                    item.add(link);
                }
            }
            list.add(item);
        }
        return list;
    }
}
