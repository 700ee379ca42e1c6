package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.console.CommandTraits;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.testing.Screens;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Prose;
import io.faultline.ui.lab.time.FastForward;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.ModeSeat;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Subscription;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.tries.DeadEndAdvice;
import io.faultline.workbench.view.LearnerView;
import io.faultline.workbench.view.ResultTotals;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The text column of a guided lab on a live attempt, with its background work done at once.
@NullMarked
final class GuidedPage implements Bench, AutoCloseable {
    private static final Duration READING_TIME = Duration.ofSeconds(2);

    private final ModeSeat seat;
    private final Deque<Runnable> background = new ArrayDeque<>();
    private final Play play;
    private Attempt attempt;
    private LabText column;
    private BenchView latest;
    private Runnable afterUpdate = () -> {};

    GuidedPage(String lab, long seed) {
        seat = new ModeSeat(LabLibrary.shipped().lab(lab), Mode.GUIDED, seed);
        play = Play.of(LabLibrary.shipped().lab(lab), seed, Mode.GUIDED);
        attempt = seat.learner(Purpose.PRACTICE);
        try (Subscription _ = attempt.subscribe(_ -> {})) {
            seat.pass(READING_TIME);
        }
        var _ = attempt.pause();
        latest = attempt.look().join();
        column = new LabText(this, attempt);
        update();
    }

    /// Lets the server and the page catch up.
    void update() {
        do {
            if (!background.isEmpty()) {
                background.remove().run();
            }
            seat.commit();
            latest = attempt.look().join();
            column.show(Glance.after(null, latest));
            afterUpdate.run();
        } while (!background.isEmpty());
    }

    void onUpdate(Runnable listener) {
        afterUpdate = listener;
    }

    Play play() {
        return play;
    }

    BenchView latest() {
        return latest;
    }

    /// Returns the visible components of a type.
    <T extends Component> Stream<T> visible(Class<T> type) {
        return visible(column).filter(type::isInstance).map(type::cast);
    }

    private static Stream<Component> visible(Component root) {
        return !root.getElement().isTextNode() && root.isVisible()
                ? Stream.concat(Stream.of(root), root.getChildren().flatMap(GuidedPage::visible))
                : Stream.empty();
    }

    Optional<NativeButton> button(String... classNames) {
        return visible(NativeButton.class)
                .filter(button -> Stream.of(classNames).allMatch(button::hasClassName))
                .findFirst();
    }

    Optional<TaskLine> currentTask() {
        return visible(StepText.class).findFirst().flatMap(StepText::current);
    }

    String text() {
        return visible(Component.class)
                .map(part -> part instanceof Prose prose
                        ? prose.getInnerHtml()
                        : part.getElement().getText())
                .collect(Collectors.joining(" "));
    }

    /// Follows the page up to the task with this check, and past its first queries.
    ScreenLearner goTo(String check) {
        var learner = new ScreenLearner(this);
        assertThat(learner.goOnUntil(() -> currentTask().stream()
                                .flatMap(task -> task.checks().stream())
                                .anyMatch(current -> current.id().equals(check))
                        && learner.nextCommand()
                                .filter(CommandTraits::isReadOnly)
                                .isEmpty()))
                .isTrue();
        return learner;
    }

    void click(NativeButton button) {
        Screens.click(button);
        update();
        confirm();
    }

    void run(String line) {
        enter(line);
        update();
        confirm();
    }

    /// Answers Yes while a command asks.
    private void confirm() {
        for (int i = 0;
                i < 20 && latest.notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.CONFIRMING);
                i++) {
            var _ = attempt.reply("Y");
            update();
        }
    }

    @Override
    public void type(String line) {
        var _ = attempt.enter(line);
    }

    @Override
    public void waitForTask(boolean untilResult, Runnable ended) {
        background.add(() -> {
            FastForward.runForTask(attempt, untilResult, seat::commit);
            latest = attempt.look().join();
            column.show(Glance.after(null, latest));
            ended.run();
        });
    }

    @Override
    public void findWayBack(String check, List<String> remaining, Consumer<DeadEndAdvice> found) {
        background.add(() -> attempt.findWayBack(check, remaining, () -> {}).ifPresent(found));
    }

    @Override
    public void undoTo(UndoPoint point) {
        background.add(() -> reopenAfterUndo(Optional.of(point)));
    }

    /// Submits the attempt, and returns its totals.
    ResultTotals submit() {
        var _ = attempt.handIn();
        update();
        return view().totals();
    }

    /// Presses Undo, and returns false if there is nothing to undo.
    boolean undo() {
        boolean possible = attempt.canUndo();
        if (possible) {
            reopenAfterUndo(Optional.empty());
            update();
        }
        return possible;
    }

    private void reopenAfterUndo(Optional<UndoPoint> point) {
        seat.undo(point);
        attempt = seat.learner(Purpose.PRACTICE);
        attempt.look().join();
        column = new LabText(this, attempt);
    }

    @Override
    public LearnerView view() {
        return attempt.view();
    }

    @Override
    public void answer(String check, String value, Consumer<Boolean> stored) {
        var _ = attempt.answer(check, value);
    }

    @Override
    public void skip(String check) {
        var _ = attempt.skip(check);
    }

    @Override
    public void hint(String step, int number) {
        var _ = attempt.hint(step, number);
    }

    @Override
    public void copy(String line) {}

    @Override
    public void pass(String check) {}

    @Override
    public Optional<String> locked() {
        return Optional.empty();
    }

    @Override
    public void select(Optional<Thing> thing) {}

    @Override
    public Optional<Thing> selected() {
        return Optional.empty();
    }

    @Override
    public void close() {
        seat.close();
    }
}
