package io.faultline.ui.lab.migration;

import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.migration.StorageMove;
import io.faultline.kernel.Recorded;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.FactList;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.NoteBlock;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.Aid;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Disks under way to another volume, and the report when they are there. Of several the ones of the selected VM, else
/// the latest.
public final class CopyCard extends TransferCard<CopyStory> {
    private final CopyPicture picture = new CopyPicture();
    private final FactList facts = new FactList();
    private final ShareBar wire = new ShareBar();
    private final Paragraph report = new Paragraph();
    private final Span others = new Span();

    public CopyCard(Bench bench) {
        super(bench, "copying", "Storage migration");
        report.getElement().setAttribute("aria-live", "polite");
        others.addClassNames("xs", "dim");
        add(picture, facts, wire, report, others);
        if (bench.allows(Aid.EXPLANATIONS)) {
            add(NoteBlock.chip("migration.storage"));
        }
    }

    @Override
    Optional<CopyStory> findLatest(Glance glance, Optional<String> vm) {
        return CopyStory.last(glance.events(), vm);
    }

    @Override
    long idOf(CopyStory story) {
        return story.seq();
    }

    @Override
    @Nullable
    Recorded<Event> endOf(CopyStory story) {
        return story.end();
    }

    @Override
    void render(Glance glance, CopyStory story) {
        BenchView view = glance.view();
        showHeader(story.vm().title(), state(story));
        updateText(report, story.end() == null ? "" : story.report());
        updateText(others, others(view, story));
        CopyView copy = view(view, story);
        picture.show(copy);
        facts.show(copy.facts());
        wire.show(
                story.end() != null
                        ? Optional.empty()
                        : view.state()
                                .maintenance()
                                .move(story.vm())
                                .map(StorageMove::flow)
                                .flatMap(flow -> Transfers.of(view, flow))
                                .map(flow -> LinkUse.of(view, flow)));
    }

    private static String others(BenchView view, CopyStory story) {
        long more = view.state().maintenance().moves().stream()
                .filter(move -> !move.vm().equals(story.vm()))
                .filter(move -> Transfers.of(view, move.flow()).isPresent())
                .count();
        return more == 0
                ? ""
                : more == 1
                        ? "1 more storage migration is in progress."
                        : more + " more storage migrations are in progress.";
    }

    private static CopyView view(BenchView view, CopyStory story) {
        var end = story.end();
        if (end == null) {
            return CopyView.of(view, story.vm())
                    .orElseGet(() -> CopyView.failed(story.from(), story.to(), story.startedAt(), view.now()));
        }
        return story.failed()
                ? CopyView.failed(story.from(), story.to(), story.startedAt(), end.at())
                : CopyView.done(story.from(), story.to(), story.bytes(), story.startedAt(), end.at());
    }

    private static StateView state(CopyStory story) {
        return story.end() == null
                ? StateView.of(Mark.MOVING, "Copying disks")
                : story.failed()
                        ? StateView.of(Mark.DOWN, "Storage move failed")
                        : StateView.of(Mark.DONE, "Storage moved");
    }
}
