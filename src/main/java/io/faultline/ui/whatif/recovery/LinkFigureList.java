package io.faultline.ui.whatif.recovery;

import com.vaadin.flow.component.html.DescriptionList;
import com.vaadin.flow.component.html.Div;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Times;
import io.faultline.planning.whatif.recovery.LinkFigures;
import io.faultline.planning.whatif.recovery.RecoveryAnswer;
import io.faultline.planning.whatif.recovery.RecoveryCase;
import io.faultline.planning.whatif.recovery.RecoveryText;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The limits of the link at the selected frequency. A figure that lacks a value says which one to enter.
final class LinkFigureList extends DescriptionList {

    private static final String NEVER_CATCHES_UP = "Needs a faster link";

    LinkFigureList() {
        addClassName("link-figures");
    }

    /// Returns a request for the values that a figure of the link lacks, or an empty text if it has them all.
    static String missing(RecoveryAnswer answer, boolean needsData) {
        RecoveryCase entered = answer.entered();
        List<String> names = new ArrayList<>();
        if (needsData && entered.dataBytes().isEmpty()) {
            names.add("data size");
        }
        if (!needsData && !entered.hasWrites()) {
            names.add("changes per day");
        }
        if (entered.linkBitsPerSecond().isEmpty()) {
            names.add("link");
        }
        return names.isEmpty() ? "" : "Enter the " + String.join(" and ", names);
    }

    void show(RecoveryAnswer answer) {
        removeAll();
        LinkFigures link = answer.link();
        String headroom = "With " + link.headroomPercent() + "% headroom";
        if (!answer.entered().hasWrites() && link.dailyBytes().isPresent()) {
            addFigure("Most changes per day", link.dailyBytes().map(RecoveryText::dailyLimit), "");
            addFigure(headroom, link.dailyBytesWithHeadroom().map(RecoveryText::dailyLimit), "");
        } else {
            String absent = answer.entered().hasWrites() ? "None meets the RPO" : "Enter the changes per day";
            addFigure("Smallest link", link.smallestLink().map(LinkSizing::format), absent);
            if ((answer.entered().peakBytesPerSecond().isPresent()
                            || link.highestSample().isPresent())
                    && link.smallestLink().isPresent()
                    && link.smallestLink().equals(link.linkWithHeadroom())) {
                // The peak decides, and headroom applies only to the average.
                addFigure(headroom, Optional.empty(), "Same; the peak decides");
            } else {
                addFigure(headroom, link.linkWithHeadroom().map(LinkSizing::format), absent);
            }
        }
        link.highestSample()
                .ifPresentOrElse(
                        rate -> addFigure("Highest sample", Optional.of(Units.byteRate(rate.longValue())), ""),
                        () -> addFigure(
                                "Longest tolerable peak",
                                link.longestPeak().filter(Duration::isPositive).map(Times::words),
                                whyNoLongestPeak(answer)));
        addFigure(
                "Initial replication",
                link.initialReplication().map(RecoveryText::copyTime),
                link.neverCatchesUp() ? NEVER_CATCHES_UP : missing(answer, true));
    }

    private static String whyNoLongestPeak(RecoveryAnswer answer) {
        if (answer.link().neverCatchesUp()) {
            return NEVER_CATCHES_UP;
        }
        if (answer.entered().peakBytesPerSecond().isEmpty()) {
            return "Enter the peak write rate";
        }
        if (answer.entered().linkBitsPerSecond().isEmpty()) {
            return "Enter the link";
        }
        if (answer.link().carriesPeak()) {
            return "The link carries the peak";
        }
        return answer.entered().rpo().isEmpty() ? "Enter the site RPO" : "None meets the RPO";
    }

    private void addFigure(String label, Optional<String> value, String otherwise) {
        add(new Div(
                new Term(label),
                Pieces.in(new Description(value.orElse(otherwise)), value.isPresent() ? "figure" : "faint")));
    }
}
