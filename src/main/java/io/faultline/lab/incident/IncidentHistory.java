package io.faultline.lab.incident;

import io.faultline.blueprint.ScriptLine;
import io.faultline.kernel.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Arranges the past of an incident: its causes between unrelated activity, and then its symptom.
final class IncidentHistory {
    private static final int MAX_ACTIVITIES = 4;
    private static final DurationRange TICKET_DELAY = DurationRange.of(Duration.ofMinutes(5), Duration.ofMinutes(25));

    /// A script, and the seconds of waiting before it since the beginning.
    private record Episode(long at, List<ScriptLine> script) {}

    private IncidentHistory() {}

    static List<ScriptLine> script(IncidentDraw draw) {
        var dice = new Dice(draw.seed());
        IncidentEnvironment environment = draw.target().environment();
        String file = environment.blueprint().file();
        ScriptLine settle = ScriptLine.of(file, 0, "settle");
        IncidentSymptom.Details symptom = draw.symptomDetails();
        long length = environment.history().draw(dice, "history");

        List<Episode> episodes = new ArrayList<>();
        for (IncidentCause cause : draw.causes()) {
            long age = cause.age().atMost(length * 3 / 4).draw(dice, "cause " + cause.id());
            episodes.add(new Episode(length - age, draw.detailsOf(cause).setup()));
        }
        long firstCause = episodes.stream().mapToLong(Episode::at).min().orElse(length);
        episodes.addFirst(new Episode(firstCause, symptom.prepare()));
        List<IncidentEnvironment.Activity> pool =
                environment.activityWith(draw.target().values());
        for (int index : drawActivities(dice, pool.size())) {
            IncidentEnvironment.Activity activity = pool.get(index);
            long at = new DurationRange(0, activity.afterCause() ? length : firstCause).draw(dice, "activity " + index);
            episodes.addFirst(new Episode(
                    at,
                    Stream.concat(activity.script().stream(), Stream.of(settle)).toList()));
        }
        episodes.add(new Episode(length, symptom.script()));
        episodes.sort(Comparator.comparingLong(Episode::at));

        List<ScriptLine> script = new ArrayList<>();
        long waited = 0;
        for (Episode episode : episodes) {
            if (episode.at() > waited) {
                script.add(pause(file, episode.at() - waited));
            }
            script.addAll(episode.script());
            waited = episode.at();
        }
        script.addAll(List.of(settle, pause(file, TICKET_DELAY.draw(dice, "ticket"))));
        return script;
    }

    private static List<Integer> drawActivities(Dice dice, int available) {
        return IntStream.range(0, available)
                .boxed()
                .sorted(Comparator.comparingDouble(index -> dice.roll("incident.activity", "", index)))
                .limit(MAX_ACTIVITIES)
                .toList();
    }

    private static ScriptLine pause(String file, long seconds) {
        return ScriptLine.of(file, 0, "+" + seconds + "s");
    }
}
