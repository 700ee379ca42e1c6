package io.faultline.console.cmdlet;

import io.faultline.console.rows.Listing;
import io.faultline.console.syntax.Routine;
import io.faultline.fabric.command.Command;
import java.time.Duration;
import java.util.List;

/// What a cmdlet does with its arguments.
public sealed interface Body {
    /// Reads the fabric and changes nothing.
    @FunctionalInterface
    non-sealed interface Query extends Body {
        Listing ask(Call call);
    }

    /// Says what is to be done.
    @FunctionalInterface
    non-sealed interface Action extends Body {
        List<Command> commands(Call call);

        /// What it waits for that lines before it have begun.
        default List<Command> awaited(Call call) {
            return List.of();
        }

        /// Whether it shows what it acted on without being asked to.
        default boolean shows() {
            return false;
        }

        /// What it returns when its commands have been executed, if no query can show that.
        default Result result(Call call) {
            return Result.NONE;
        }

        /// How long the prompt waits for the end at most.
        default Duration patience(Call call) {
            return Waiting.of(call);
        }
    }

    /// The output of an action.
    @FunctionalInterface
    interface Result {
        Result NONE = (_, _, _) -> Listing.of(List.of());

        /// @param call  the call, in the state before its commands
        /// @param after the same call in the state after them
        Listing of(Call call, Call after, List<Command> commands);
    }

    /// Returns an action that has the commands of another one and writes a result.
    static Action returning(Action action, Result result) {
        return new Action() {
            @Override
            public List<Command> commands(Call call) {
                return action.commands(call);
            }

            @Override
            public Result result(Call call) {
                return result;
            }
        };
    }

    /// An action after which the prompt always comes back when it is done.
    @FunctionalInterface
    interface Work extends Action {
        @Override
        default Duration patience(Call call) {
            return Waiting.LONGEST;
        }
    }

    /// Works on what comes through the pipe.
    @FunctionalInterface
    non-sealed interface Filter extends Body {
        Listing apply(Call call, Listing input);

        /// Starts it behind a pipe. By default it collects its input and is applied once, at the end.
        default CommandProcessor open(Call call, Output output) {
            return new BufferingProcessor(this, call, output);
        }
    }

    /// A filter that is applied to each object as it arrives.
    @FunctionalInterface
    interface EachObject extends Filter {
        @Override
        default CommandProcessor open(Call call, Output output) {
            return input -> CommandProcessor.forEach(input, row -> output.write(apply(call, input.with(List.of(row)))));
        }
    }

    /// What a script has defined for itself.
    record Script(Routine routine) implements Body {}

    /// Answers with text.
    @FunctionalInterface
    non-sealed interface Answer extends Body {
        String text(Call call);
    }
}
