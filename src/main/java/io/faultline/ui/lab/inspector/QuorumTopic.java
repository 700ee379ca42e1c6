package io.faultline.ui.lab.inspector;

import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import java.util.regex.Pattern;

/// Recognizes the steps that need the quorum details.
///
/// Only the step's visible text counts: a panel that opened because of a check could give away a diagnosis.
final class QuorumTopic {
    private static final Pattern TERMS = Pattern.compile("(?i)quorum|witness|\\bvot(e|es|ing)\\b");

    private QuorumTopic() {}

    static boolean isIn(Step step) {
        return TERMS.matcher(step.title()).find()
                || step.text().stream()
                        .anyMatch(block -> block instanceof TextBlock.Html(String html)
                                && TERMS.matcher(html).find());
    }
}
