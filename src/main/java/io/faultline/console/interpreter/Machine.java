package io.faultline.console.interpreter;

import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.budget.ValueHolder;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.syntax.Block;
import io.faultline.console.syntax.Pipeline;
import io.faultline.console.syntax.Span;
import io.faultline.console.syntax.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Goes through statements one by one, and can stop between any two of them: the fabric does then what it was told.
public final class Machine implements ValueHolder {
    private final Evaluator evaluator;
    private final Deque<Frame> frames = new ArrayDeque<>();
    private final List<Listing> outputs = new ArrayList<>();

    /// The one whose statement this is a part of; none for a script itself.
    private final @Nullable Machine outer;

    public Machine(Evaluator evaluator) {
        this.evaluator = evaluator;
        this.outer = evaluator.screen().running;
        if (outer == null) {
            evaluator.screen().running = this;
        }
    }

    public Evaluator evaluator() {
        return evaluator;
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        frames.forEach(visitor);
        visitor.accept(outputs);
        visitor.accept(evaluator.screen());
        visitor.accept(evaluator.told());
    }

    public void begin(Block block) {
        frames.push(new Frame.Sequence(block.statements().iterator()));
    }

    void begin(Frame frame) {
        frames.push(frame);
    }

    /// All that statements give, without a stop between them. What goes wrong is told, unless it ends them, or somebody
    /// around them wants to catch it.
    List<@Nullable Object> all(Block block) {
        return Budget.track(Budget.nested(() -> collect(block)));
    }

    private List<@Nullable Object> collect(Block block) {
        Budget.hold(this);
        evaluator.screen().running = this;
        try {
            begin(block);
            while (!isOver()) {
                step();
            }
        } finally {
            end();
            evaluator.screen().running = outer;
        }
        List<@Nullable Object> values = new ArrayList<>();
        for (Listing listing : outputs) {
            listing.rows().forEach(row -> values.add(Objects.value(row)));
            if (!listing.errors().isEmpty()) {
                evaluator.say(Listing.of(List.of(), listing.errors()));
            }
        }
        return values;
    }

    public boolean isOver() {
        while (!frames.isEmpty() && frames.element().isDone()) {
            step();
        }
        return frames.isEmpty();
    }

    /// Ends all that is still open.
    public void end() {
        while (!frames.isEmpty()) {
            close(frames.pop());
        }
    }

    /// The variables of a function end with it, however it ends.
    private void close(Frame frame) {
        if (frame instanceof Frame.Called called) {
            called.go(this);
        }
    }

    /// `continue` in a `switch`.
    void skip() {
        if (frames.peek() instanceof Cases cases) {
            cases.skip();
        }
    }

    /// What statements have given since this was asked last.
    public List<Listing> outputs() {
        evaluator.screen().finish();
        hear();
        List<Listing> told = List.copyOf(outputs);
        outputs.clear();
        return told;
    }

    /// The next statement, or the next round of a loop.
    public void step() {
        Frame frame = frames.element();
        try {
            Budget.work(Budget.STEP);
            if (!Budget.nested(() -> frame.go(this))) {
                frames.remove(frame);
            }
        } catch (Budget.Exceeded exceeded) {
            throw exceeded;
        } catch (ShellFailure failure) {
            Budget.<@Nullable Object>nested(() -> {
                fail(failure.error());
                return null;
            });
        }
    }

    /// The nearest `catch` takes it; without one it is told, and the next statement comes.
    public void fail(ShellError error) {
        evaluator.variables().failures().add(error);
        boolean ends = error.reason().equals(Frame.THROWN)
                || "Stop".equalsIgnoreCase(Cells.text(evaluator.variables().get("ErrorActionPreference")));
        boolean goesOut = outer != null && (ends || outer.isGuarded(error));
        Optional<Frame.Attempt> taker = attempt(attempt -> attempt.catches(error))
                .or(() -> ends || goesOut ? Optional.empty() : attempt(Frame.Attempt::isOpen));
        if (taker.isPresent()) {
            leave(frame -> frame == taker.get(), false);
            taker.get().rescue(this, error);
            return;
        }
        while ((ends || goesOut) && !frames.isEmpty()) {
            drop();
        }
        if (goesOut) {
            throw new ShellFailure(error);
        }
        give(Listing.of(List.of(), List.of(error)));
    }

    private Optional<Frame.Attempt> attempt(Predicate<Frame.Attempt> wanted) {
        Budget.work(frames.size());
        return frames.stream()
                .filter(Frame.Attempt.class::isInstance)
                .map(Frame.Attempt.class::cast)
                .filter(wanted)
                .findFirst();
    }

    /// Whether something around this would catch it.
    private boolean isGuarded(ShellError error) {
        return attempt(attempt -> attempt.catches(error)).isPresent() || outer != null && outer.isGuarded(error);
    }

    void give(Listing listing) {
        if (outer == null) {
            evaluator
                    .budget()
                    .say(listing.rows().stream()
                            .mapToLong(row -> row.handle().length() + 1L)
                            .sum());
            evaluator.screen().count(listing.errors());
        }
        listing.errors().forEach(evaluator.variables().failures()::add);
        if (!listing.rows().isEmpty() || !listing.errors().isEmpty()) {
            evaluator.screen().finish();
        }
        hear();
        outputs.add(listing);
    }

    /// What was shown meanwhile comes first.
    private void hear() {
        if (outer == null) {
            outputs.addAll(evaluator.screen().said());
        }
    }

    void run(Statement statement) {
        switch (statement) {
            case Statement.Run(Pipeline pipeline, var _) -> {
                int failures = evaluator.variables().failures().count();
                Pipelines.run(this, pipeline);
                evaluator.variables().failures().done(failures);
            }
            case Statement.Assignment assignment -> {
                int failures = evaluator.variables().failures().count();
                evaluator.assign(assignment);
                evaluator.variables().failures().done(failures);
                evaluator.told().capture();
                if (!evaluator.told().acted().isEmpty()) { // what it gives is there once it is done
                    Span at = assignment.span();
                    Statement found = new Statement.Run(evaluator.told().shown(at), at);
                    begin(new Block(List.of(new Statement.Assignment(assignment.target(), "=", found, at)), at));
                }
            }
            case Statement.Together(Block block) -> begin(block);
            case Statement.If choice ->
                choice.branches().stream()
                        .filter(branch -> evaluator.holds(branch.condition()))
                        .findFirst()
                        .map(Statement.Branch::then)
                        .or(() -> Optional.ofNullable(choice.otherwise()))
                        .ifPresent(this::begin);
            case Statement.ForEach each -> {
                frames.push(new Frame.Each(
                        each.variable(),
                        Objects.list(evaluator.value(new Statement.Run(each.in(), each.span()))),
                        each.body(),
                        false,
                        null));
            }
            case Statement.While loop -> frames.push(new Frame.Rounds(loop));
            case Statement.Try attempt -> {
                frames.push(new Frame.Attempt(attempt));
                begin(attempt.body());
            }
            case Statement.Switch choice -> {
                Object of = evaluator.value(new Statement.Run(choice.of(), choice.span()));
                frames.push(new Cases(
                        choice,
                        of == null ? Collections.singletonList(null) : Objects.list(of),
                        evaluator.variables().get("_")));
            }
            case Statement.Define function ->
                evaluator.variables().define(Functions.of(function.name(), function.routine()));
            case Statement.Labelled(String label, Statement loop, var _) -> {
                frames.push(new Frame.Label(label));
                run(loop);
            }
            case Statement.Leave leave -> Leaving.of(this, leave);
        }
    }

    /// The loop of that label; null when there is none.
    @Nullable
    Frame labelled(String label) {
        Frame above = null;
        for (Frame frame : frames) {
            if (frame instanceof Frame.Label(String name) && name.equalsIgnoreCase(label)) {
                return above;
            }
            above = frame;
        }
        return null;
    }

    /// Leaves everything inside of the nearest frame of a kind.
    ///
    /// @param too whether that one is left, too
    /// @return false when there is none
    boolean leave(Predicate<Frame> kind, boolean too) {
        if (frames.stream().noneMatch(kind)) {
            return false;
        }
        while (!kind.test(frames.element())) {
            drop();
        }
        if (too) {
            drop();
        }
        return true;
    }

    private void drop() {
        Frame frame = frames.pop();
        close(frame);
        if (frame instanceof Frame.Attempt attempt && attempt.due() instanceof Block last) {
            give(Evaluator.listing(new Machine(evaluator).all(last)));
        }
    }
}
