package io.faultline.console.interpreter;

import io.faultline.console.rows.Compare;
import io.faultline.console.rows.Objects;
import io.faultline.console.syntax.Expression;
import io.faultline.console.syntax.Routine;
import io.faultline.console.syntax.Statement;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// `switch`: each value goes through all cases, and does what each one says that takes it; `default` when none does.
final class Cases implements Frame {
    private static final String ITEM = "_";

    private final Statement.Switch choice;
    private final List<@Nullable Object> all;
    private final Iterator<@Nullable Object> values;
    private final @Nullable Object before;
    private @Nullable Object item;
    private int next;
    private boolean taken = true;

    /// @param before what `$_` was, which it is again behind it
    Cases(Statement.Switch choice, List<@Nullable Object> values, @Nullable Object before) {
        this.choice = choice;
        this.all = values;
        this.values = values.iterator();
        this.before = before;
        this.next = choice.cases().size();
    }

    /// `continue`: the next value comes.
    void skip() {
        next = choice.cases().size();
        taken = true;
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(all);
        visitor.accept(before);
    }

    @Override
    public boolean isDone() {
        return next == choice.cases().size() && taken && !values.hasNext();
    }

    @Override
    public boolean go(Machine machine) {
        if (next < choice.cases().size()) {
            Statement.Case one = choice.cases().get(next++);
            if (one.when() != null && takes(machine, one.when())) {
                taken = true;
                machine.begin(one.then());
            }
        } else if (!taken) {
            taken = true;
            choice.cases().stream()
                    .filter(one -> one.when() == null)
                    .findFirst()
                    .ifPresent(one -> machine.begin(one.then()));
        } else if (values.hasNext()) {
            item = values.next();
            machine.evaluator().variables().set(ITEM, item);
            next = 0;
            taken = false;
        } else {
            machine.evaluator().variables().set(ITEM, before);
            return false;
        }
        return true;
    }

    private boolean takes(Machine machine, Expression when) {
        Evaluator evaluator = machine.evaluator();
        if (when instanceof Expression.Code(Routine condition, var _)) {
            return Objects.isTrue(Objects.whole(evaluator.outputs(condition.end())));
        }
        Object value = evaluator.value(when);
        return switch (choice.how()) {
            case "wildcard" -> Compare.test(item, "like", value, choice.cased());
            case "regex" -> evaluator.matches(item, value, choice.cased());
            default -> Compare.test(item, "eq", value, choice.cased());
        };
    }
}
