package io.faultline.ui.course.results;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Location;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.shared.Registration;
import io.faultline.account.person.Role;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.live.AnswerChart;
import io.faultline.course.live.AnswerChartResult;
import io.faultline.course.live.AnswerCharts;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.course.Segments;
import io.faultline.ui.course.grades.CheckNames;
import io.faultline.ui.messages.MessageList;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Shows the answers of a class to one question, for a projector: the page names no learner. What the instructor
/// has revealed is kept in the address, so it survives a reload or a change of server.
@Route(value = Desk.OF_CLASS + "/" + ProjectorView.SEGMENT, layout = DeskLayout.class)
@PageTitle("Project a question · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
@StyleSheet("class-results.css")
class ProjectorView extends Div implements BeforeEnterObserver, DeskLayout.Wide {

    static final String SEGMENT = "results/question";
    static final String SOURCE = "of";
    private static final int POLL_MILLIS = 2_000;

    private enum Reveal {
        QUESTION,
        ANSWERS,
        RESULTS
    }

    private final Desk desk;
    private final AnswerCharts charts;
    private final Segments<Reveal> reveals = new Segments<Reveal>("What to show", this::reveal)
            .with(Reveal.QUESTION, "Hide answers")
            .with(Reveal.ANSWERS, "Show answers")
            .with(Reveal.RESULTS, "Show results");
    private final Div tools = new Div(
            MessageList.createButton("Previous question", () -> move(-1)),
            MessageList.createButton("Next question", () -> move(1)),
            reveals);
    private final Div body = new Div();
    private @Nullable CourseClass shownClass;
    private @Nullable AnswerChartResult shown;
    private @Nullable Registration polling;
    private String source = "";
    private String question = "";
    private Reveal revealed = Reveal.QUESTION;

    ProjectorView(Desk desk, AnswerCharts charts) {
        this.desk = desk;
        this.charts = charts;
        addClassName("answer-chart");
        tools.addClassName("act");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        CourseClass entered = desk.classAt(event);
        shownClass = entered;
        QueryParameters query = event.getLocation().getQueryParameters();
        source = query.getSingleParameter(SOURCE).orElse("");
        question = query.getSingleParameter("question").orElse("");
        revealed = Stream.of(Reveal.values())
                .filter(one -> one.name()
                        .equalsIgnoreCase(query.getSingleParameter("show").orElse("")))
                .findFirst()
                .orElse(Reveal.QUESTION);
        shown = null;
        removeAll();

        var header = new Div(new Anchor(Desk.path(entered, "results"), "Back to results"), tools);
        header.addClassNames("act", "answer-tools");
        add(header, body);
        refresh();
    }

    static String path(CourseClass courseClass) {
        return Desk.path(courseClass, SEGMENT);
    }

    /// Returns the address of a question, with its answers hidden.
    ///
    /// @param source an [io.faultline.course.live.AnswerSource#key]
    /// @param question its check ID; empty for the first
    static String path(CourseClass courseClass, String source, String question) {
        var query = QueryParameters.of(SOURCE, source);
        return path(courseClass) + "?"
                + (question.isEmpty() ? query : query.merging("question", question)).getQueryString();
    }

    private void reveal(Reveal wanted) {
        revealed = wanted;
        shown = null;
        refresh();
        updateAddress();
    }

    private void move(int offset) {
        if (shown instanceof AnswerChartResult.Available available) {
            List<String> ids = available.questions();
            question = ids.get(Math.floorMod(ids.indexOf(available.selected()) + offset, ids.size()));
            reveal(Reveal.QUESTION);
        }
    }

    private void updateAddress() {
        String path = path(Objects.requireNonNull(shownClass)).substring(1);
        var query = Map.of(
                SOURCE, source, "question", question, "show", revealed.name().toLowerCase(Locale.ROOT));
        UI.getCurrent().getPage().getHistory().replaceState(null, new Location(path, QueryParameters.simple(query)));
    }

    private void refresh() {
        if (shownClass == null) {
            return;
        }
        AnswerChartResult result = charts.find(shownClass.id(), source, question);
        if (result.equals(shown)) {
            return;
        }
        shown = result;
        body.removeAll();
        tools.setVisible(result instanceof AnswerChartResult.Available);
        switch (result) {
            case AnswerChartResult.Available available -> show(available);
            case AnswerChartResult.Unavailable(String reason) -> {
                if (revealed != Reveal.QUESTION) { // The end of an exam must not reveal anything by itself.
                    revealed = Reveal.QUESTION;
                    updateAddress();
                }
                body.add(new Nothing(reason));
            }
        }
    }

    private void show(AnswerChartResult.Available available) {
        question = available.selected();
        reveals.press(revealed);
        AnswerChart chart = available.chart();
        body.add(
                new Paragraph("Question " + (available.questions().indexOf(question) + 1) + " of "
                        + available.questions().size() + " · " + CheckNames.plain(available.step())),
                new H3(CheckNames.plain(chart.question())),
                new Paragraph(
                        chart.answered() + " of " + chart.enrolled() + " answered · Latest answer of each learner"));
        if (revealed != Reveal.QUESTION && chart.answered() > 0) {
            body.add(new AnswerBars(chart, revealed == Reveal.RESULTS));
        }
    }

    @Override
    protected void onAttach(AttachEvent event) {
        event.getUI().setPollInterval(POLL_MILLIS);
        polling = event.getUI().addPollListener(_ -> refresh());
    }

    @Override
    protected void onDetach(DetachEvent event) {
        event.getUI().setPollInterval(-1);
        if (polling != null) {
            polling.remove();
            polling = null;
        }
    }
}
