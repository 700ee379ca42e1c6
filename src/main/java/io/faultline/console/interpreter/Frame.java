package io.faultline.console.interpreter;

import io.faultline.console.ShellError;
import io.faultline.console.budget.ValueHolder;
import io.faultline.console.rows.ErrorRecords;
import io.faultline.console.rows.Listing;
import io.faultline.console.syntax.Block;
import io.faultline.console.syntax.Statement;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Something that a script is in the middle of.
interface Frame extends ValueHolder {
    String THROWN = "ScriptThrew";

    /// @return false when nothing of it is left
    boolean go(Machine machine);

    /// Whether that is plain before it is asked.
    default boolean isDone() {
        return false;
    }

    @Override
    default void visitValues(Consumer<@Nullable Object> visitor) {}

    /// Statements, one after the other.
    record Sequence(Iterator<Statement> rest) implements Frame {
        @Override
        public boolean isDone() {
            return !rest.hasNext();
        }

        @Override
        public boolean go(Machine machine) {
            if (!rest.hasNext()) {
                return false;
            }
            machine.run(rest.next());
            return true;
        }
    }

    /// `foreach`, and `ForEach-Object` where nothing comes behind it.
    ///
    /// @param piped  whether `return` goes on with the next one
    /// @param before what the variable was, which it is again behind a pipe
    record Each(
            String variable,
            List<@Nullable Object> items,
            Iterator<@Nullable Object> rest,
            Block body,
            boolean piped,
            @Nullable Object before)
            implements Frame {
        Each(String variable, List<@Nullable Object> items, Block body, boolean piped, @Nullable Object before) {
            this(variable, items, items.iterator(), body, piped, before);
        }

        @Override
        public void visitValues(Consumer<@Nullable Object> visitor) {
            visitor.accept(items);
            visitor.accept(before);
        }

        @Override
        public boolean isDone() {
            return !rest.hasNext();
        }

        @Override
        public boolean go(Machine machine) {
            if (!rest.hasNext()) {
                if (piped) {
                    machine.evaluator().variables().set(variable, before);
                }
                return false;
            }
            machine.evaluator().variables().set(variable, rest.next());
            machine.begin(body);
            return true;
        }
    }

    /// The name of the loop that lies above it.
    record Label(String name) implements Frame {
        @Override
        public boolean isDone() {
            return true;
        }

        @Override
        public boolean go(Machine machine) {
            return false;
        }
    }

    /// `while`, `do` and `for`.
    final class Rounds implements Frame {
        private final Statement.While loop;
        private boolean begun;

        Rounds(Statement.While loop) {
            this.loop = loop;
        }

        @Override
        public boolean go(Machine machine) {
            if (begun && loop.next() != null) {
                machine.run(loop.next());
            }
            boolean asks = begun || !loop.runsYet();
            begun = true;
            if (asks && loop.goesOn() != null && machine.evaluator().holds(loop.goesOn()) == loop.until()) {
                return false;
            }
            machine.begin(loop.body());
            return true;
        }
    }

    /// `try`: its body lies above it, then what was caught, then what comes in any case.
    final class Attempt implements Frame {
        private final Statement.Try attempt;
        private boolean failed;
        private boolean last;

        Attempt(Statement.Try attempt) {
            this.attempt = attempt;
        }

        boolean catches(ShellError error) {
            return !failed && !last && rescue(error).isPresent();
        }

        /// Without any `catch` it tells what failed, and goes on behind.
        boolean isOpen() {
            return !failed && !last && attempt.rescues().isEmpty();
        }

        private Optional<Block> rescue(ShellError error) {
            return attempt.rescues().stream()
                    .filter(one -> one.types().isEmpty()
                            || one.types().stream().anyMatch(type -> ErrorRecords.isOf(error, type)))
                    .map(Statement.Rescue::then)
                    .findFirst();
        }

        /// What is to be done in any case, and has not been.
        @Nullable
        Block due() {
            return last ? null : attempt.last();
        }

        void rescue(Machine machine, ShellError error) {
            failed = true;
            rescue(error)
                    .ifPresentOrElse(
                            then -> {
                                machine.evaluator().variables().set("_", ErrorRecords.of(error));
                                machine.begin(then);
                            },
                            () -> machine.give(Listing.of(List.of(), List.of(error))));
        }

        @Override
        public boolean go(Machine machine) {
            if (last || attempt.last() == null) {
                return false;
            }
            last = true;
            machine.begin(attempt.last());
            return true;
        }
    }

    /// A function: its body lies above it.
    record Called() implements Frame {
        @Override
        public boolean isDone() {
            return true;
        }

        @Override
        public boolean go(Machine machine) {
            machine.evaluator().variables().leave();
            return false;
        }
    }
}
