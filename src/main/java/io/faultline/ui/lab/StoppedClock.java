package io.faultline.ui.lab;

import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Notice;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Says that the clock has paused or runs again, and reminds whoever gives a command while it is paused.
final class StoppedClock {
    private boolean ran = true;

    private @Nullable BenchView last;

    Optional<String> news(BenchView view) {
        boolean first = last == null;
        boolean repeated = view.equals(last);
        last = view;
        if (repeated) {
            return Optional.empty();
        }
        if (!ran && view.pace().running()) {
            ran = true;
            return Optional.of("Clock running");
        }
        // A script that is still running may start the clock.
        boolean busy = view.notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.RUNNING);
        boolean stopped = ran && !view.pace().running();
        boolean inVain =
                !first && !busy && !view.pace().running() && !view.newConsole().isEmpty();
        ran = view.pace().running();

        if (!stopped && !inVain) {
            return Optional.empty();
        }
        return Optional.of(view.notices().stream()
                .filter(notice -> notice.kind() == Notice.Kind.PAUSED_UNWATCHED)
                .findFirst()
                .map(notice -> notice.text().replaceFirst("\\.$", ""))
                .orElse(stopped ? "Clock paused" : "The clock is still paused"));
    }
}
