package io.faultline.lab.reader;

import io.faultline.lab.Hint;
import io.faultline.lab.Lab;
import io.faultline.lab.incident.CauseDetails;
import io.faultline.lab.incident.CauseHint;
import io.faultline.lab.incident.IncidentCause;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.lab.incident.QueryAreas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Derives three hints from the main evidence of each cause: where to look, which command, and what to notice.
/// Its own hint on the kind of repair follows, if it has one.
///
/// Journals name a hint by its number, so the numbering is part of the stored format.
final class EvidenceHints {

    private final String step;
    private final int cost;
    private final boolean severalCauses;
    private final List<Hint> hints;

    private EvidenceHints(Lab symptom, boolean severalCauses) {
        this.step = symptom.steps().getFirst().id();
        this.cost = Math.ceilDiv(symptom.points() * CauseHint.PERCENT, 100);
        this.severalCauses = severalCauses;
        this.hints = new ArrayList<>(symptom.hints());
    }

    /// Returns the hints of the symptom's lab, followed by those of each cause.
    static List<Hint> of(Lab symptom, IncidentDraw draw) {
        List<IncidentCause> causes = draw.causes();
        var all = new EvidenceHints(symptom, causes.size() > 1);
        for (int cause = 0; cause < causes.size(); cause++) {
            all.addCause(cause, draw.detailsOf(causes.get(cause)));
        }
        return List.copyOf(all.hints);
    }

    private void addCause(int cause, CauseDetails details) {
        CauseDetails.Evidence evidence = details.mainEvidence();
        String query = evidence.query().command();
        String marker = "<code>" + escape(evidence.marker()) + "</code>";
        String notice = evidence.present()
                ? "Find " + marker + " in the output. "
                : "Notice that " + marker + " is missing from the output. ";
        add(
                cause,
                "where to look",
                escape(evidence.look().orElseGet(() -> QueryAreas.describe(query))),
                Optional.empty());
        add(cause, "which command", "Run this command, and read its output.", Optional.of(query));
        add(cause, "what to notice", notice + escape(evidence.text()), Optional.empty());
        details.repairHint().ifPresent(text -> add(cause, "how to repair it", escape(text), Optional.empty()));
    }

    private void add(int cause, String subject, String html, Optional<String> command) {
        String title = (severalCauses ? "Hint for cause " + (cause + 1) : "Hint") + ": " + subject;
        hints.add(new Hint(
                step,
                hints.size() + 1,
                0,
                Duration.ZERO,
                cost,
                html,
                Optional.of(new CauseHint(cause, title, command)),
                Optional.empty()));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
