package io.faultline.lti.grades;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/// Builds the body of a score request.
public final class ScoreMessage {

    /// Canvas counts each score as one of the learner's attempts unless this extension says otherwise.
    private static final String CANVAS_SUBMISSION = "https://canvas.instructure.com/lti/submission";

    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSxxx", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private ScoreMessage() {}

    public static Map<String, Object> of(
            QueuedScore score, ScoreValue value, Instant timestamp, boolean newSubmission) {
        boolean graded = value.points().isPresent();
        boolean pending = value.kind() == ScoreValue.Kind.PENDING;
        var content = new LinkedHashMap<String, Object>();
        content.put("userId", score.subject());
        value.points().ifPresent(points -> content.put("scoreGiven", points));
        content.put("scoreMaximum", value.possible());
        if (!value.outcome().isEmpty()) {
            content.put("comment", value.outcome());
        }
        content.put("timestamp", TIMESTAMP.format(timestamp));
        content.put("activityProgress", graded ? "Completed" : pending ? "Submitted" : "Initialized");
        content.put("gradingProgress", graded ? "FullyGraded" : pending ? "PendingManual" : "NotReady");
        var canvas = new LinkedHashMap<String, Object>();
        canvas.put("new_submission", newSubmission);
        score.submittedAt().map(TIMESTAMP::format).ifPresent(time -> {
            content.put("submission", Map.of("submittedAt", time));
            canvas.put("submitted_at", time);
        });
        content.put(CANVAS_SUBMISSION, canvas);
        return content;
    }
}
