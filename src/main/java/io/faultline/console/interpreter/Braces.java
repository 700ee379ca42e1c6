package io.faultline.console.interpreter;

import io.faultline.console.Variables;
import io.faultline.console.budget.Budget;
import io.faultline.console.budget.ValueHolder;
import io.faultline.console.cmdlet.Output;
import io.faultline.console.cmdlet.PowerShellSessions;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.rows.Listing;
import io.faultline.console.syntax.Routine;
import io.faultline.console.syntax.Span;
import io.faultline.fabric.HostId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A block as a value. It runs in the script that calls it, which may be a later one than the one that made it.
record Braces(Routine routine) implements ScriptBlock, ValueHolder {
    private static final String ITEM = "_";

    @Override
    public List<@Nullable Object> run(@Nullable Object item) {
        return withItem(item, () -> Evaluator.current().results(routine.end()));
    }

    @Override
    public void run(@Nullable Object item, Output output) {
        withItem(item, () -> {
            Jump.untilReturn(() -> new Statements(Evaluator.current(), output).run(routine.end()));
            return List.of();
        });
    }

    private static List<@Nullable Object> withItem(@Nullable Object item, Supplier<List<@Nullable Object>> body) {
        Variables variables = Evaluator.current().variables();
        Object before = variables.set(ITEM, item);
        try {
            return Budget.recursive(() -> {
                Budget.holdNullable(before);
                return body.get();
            });
        } finally {
            variables.set(ITEM, before);
        }
    }

    @Override
    public List<@Nullable Object> call(List<@Nullable Object> arguments) {
        return Budget.recursive(() ->
                Evaluator.collect(output -> Functions.call(Evaluator.current(), routine, arguments, false, output)));
    }

    /// What it tells the fabric is told from there, between coming and going.
    @Override
    public List<Listing> on(HostId host, boolean credSsp, List<@Nullable Object> arguments) {
        Evaluator evaluator = Evaluator.current();
        evaluator.variables().travel();
        try {
            return evaluator.told().inSession(host, credSsp, () -> remotely(arguments, false));
        } finally {
            evaluator.variables().leave();
        }
    }

    @Override
    public List<Listing> in(PowerShellSessions.Entry session, List<@Nullable Object> arguments) {
        Variables variables = Evaluator.current().variables();
        variables.travel();
        try {
            variables.environment().sessions().resume(session, variables);
            return Evaluator.current().told().inSession(session.host(), false, () -> remotely(arguments, true));
        } finally {
            variables.leave();
        }
    }

    @Override
    public List<Listing> onFileServer(String server, List<@Nullable Object> arguments) {
        Variables variables = Evaluator.current().variables();
        variables.enterFileServer(server);
        try {
            return remotely(arguments, false);
        } finally {
            variables.leave();
        }
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(routine);
    }

    /// Returns the source text of its statements with the spaces around them, as PowerShell does.
    @Override
    public String toString() {
        Span span = routine.end().span();
        int from = span.from();
        int to = span.to();
        while (from > 0 && Character.isWhitespace(span.line().charAt(from - 1))) {
            from--;
        }
        while (to < span.line().length() && Character.isWhitespace(span.line().charAt(to))) {
            to++;
        }
        return span.line().substring(from, to);
    }

    /// `exit` and `break` end only the remote script.
    private List<Listing> remotely(List<@Nullable Object> arguments, boolean inPlace) {
        return Budget.recursive(() -> {
            List<Listing> results = new ArrayList<>();
            Budget.hold((ValueHolder) visitor -> visitor.accept(results));
            try {
                Functions.call(Evaluator.current(), routine, arguments, inPlace, results::add);
            } catch (Jump _) {
                // The results so far are returned.
            }
            return Budget.track(results);
        });
    }
}
