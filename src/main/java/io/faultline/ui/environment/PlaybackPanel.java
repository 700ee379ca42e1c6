package io.faultline.ui.environment;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import java.time.Duration;
import java.util.Locale;

/// One subject in a playback. Its elements describe the end state, and `environment.css` animates the way there from
/// the times in their custom properties.
final class PlaybackPanel extends Div {

    private static final int MOST_SQUARES = 160;

    /// Creates the panel of a subject that has no result.
    PlaybackPanel(AnalysisSubject subject, String reason) {
        addHeading(subject);
        add(Pieces.in(new Paragraph(reason), "explanation"));
    }

    /// @param injected what the facilitator chose, of which the result's failure is the equivalent
    PlaybackPanel(AnalysisSubject subject, SingleFailure injected, FailureResult result, PlaybackTimeline timeline) {
        addHeading(subject);
        int perSquare = Math.max(1, Math.ceilDiv(subject.vmCount(), MOST_SQUARES));
        Div conclusion = Pieces.div(
                "playback-result",
                Pieces.div("signed subject-title", ResultTone.of(result).sign(), new Span(result.summary())));
        if (!result.note().isEmpty()) {
            conclusion.add(new NativeDetails("Notes", Pieces.in(new Paragraph(result.note()), "explanation")));
        }
        Div announced = new Div(conclusion);
        announced.getElement().setAttribute("role", "status");
        String equivalent = result.failure().equals(injected)
                ? ""
                : (injected.kind() == SingleFailure.Kind.HOST ? "Its worst host fails: " : "Its equivalent fails: ")
                        + result.failure().component() + ". ";
        add(
                readings(result, timeline),
                squares(subject.vmCount(), perSquare, result, timeline),
                Pieces.span(
                        "subject-caption",
                        equivalent + (perSquare == 1 ? "One square per VM." : "One square per " + perSquare + " VMs.")),
                announced);
    }

    private void addHeading(AnalysisSubject subject) {
        addClassName("playback-panel");
        add(new Div(new H3(subject.name()), Pieces.span("subject-caption", subject.caption())));
    }

    /// Returns the clock and the number of offline VMs, as a stack of frames of which one is visible at a time.
    private static Div readings(FailureResult result, PlaybackTimeline timeline) {
        Div stack = Pieces.div("playback-readings");
        stack.getElement().setAttribute("aria-hidden", "true");
        if (timeline.isPlaying()) {
            stack.add(frame(reading(Duration.ZERO, 0), 0, PlaybackTimeline.LEAD_MILLIS));
            for (int frame = 0; frame < PlaybackTimeline.FRAMES; frame++) {
                Duration time = timeline.timeOf(frame);
                stack.add(frame(
                        reading(time, offline(result, time)), timeline.millisOf(time), PlaybackTimeline.FRAME_MILLIS));
            }
        }
        Div last = reading(timeline.span(), offline(result, timeline.span()));
        last.addClassName("playback-last");
        stack.add(last);
        return stack;
    }

    private static Div frame(Div reading, long fromMillis, long lengthMillis) {
        reading.addClassName("playback-frame");
        reading.getStyle().set("--from", fromMillis + "ms").set("--length", lengthMillis + "ms");
        return reading;
    }

    private static Div reading(Duration time, long offline) {
        String clock = time.toHours() > 0
                ? String.format(Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart())
                : String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
        return new Div(
                Pieces.span("playback-clock", "+" + clock),
                offline == 0
                        ? Pieces.span("up", "All VMs online")
                        : Pieces.span("down", Plural.grouped(offline, "VM") + " offline"));
    }

    private static long offline(FailureResult result, Duration time) {
        return result.interrupted().stream()
                .filter(vm -> vm.offline().compareTo(time) <= 0)
                .filter(vm -> !vm.isRecovered() || vm.recovery().orElseThrow().compareTo(time) > 0)
                .count();
    }

    /// The interrupted VMs come first. They are sorted with the worst first, so each square shows the worst of its VMs.
    private static Div squares(int vms, int perSquare, FailureResult result, PlaybackTimeline timeline) {
        Div squares = Pieces.div("playback-squares");
        squares.getElement().setAttribute("aria-hidden", "true");
        for (int first = 0; first < vms; first += perSquare) {
            squares.add(
                    first < result.interrupted().size()
                            ? square(result.interrupted().get(first), timeline)
                            : Pieces.span("vm-square", ""));
        }
        return squares;
    }

    private static Span square(VmOutcome vm, PlaybackTimeline timeline) {
        String end = !vm.simulated()
                ? "unsimulated"
                : vm.isLost() ? "offline" : vm.target() == VmOutcome.Target.MISSED ? "late" : "returned";
        Span square = Pieces.span("vm-square interrupted " + end, "");
        long returns = vm.recovery()
                .filter(_ -> vm.simulated())
                .map(timeline::millisOf)
                .orElse(PlaybackTimeline.END_MILLIS);
        square.getStyle().set("--stops", timeline.millisOf(vm.offline()) + "ms").set("--returns", returns + "ms");
        return square;
    }

    static Div legend() {
        Div legend = Pieces.div(
                "playback-legend",
                key("", "Not interrupted"),
                key("offline", "Offline"),
                key("returned", "Returned"),
                key("late", "Returned, target missed"),
                key("unsimulated", "Recovery not simulated"));
        legend.getElement().setAttribute("aria-hidden", "true");
        return legend;
    }

    private static Span key(String state, String text) {
        return new Span(Pieces.span(("vm-square " + state).strip(), ""), new Span(text));
    }
}
