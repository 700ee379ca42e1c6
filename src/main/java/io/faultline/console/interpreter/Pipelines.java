package io.faultline.console.interpreter;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.syntax.Block;
import io.faultline.console.syntax.Element;
import io.faultline.console.syntax.Expression;
import io.faultline.console.syntax.Invocation;
import io.faultline.console.syntax.Link;
import io.faultline.console.syntax.Pipeline;
import io.faultline.console.syntax.Routine;
import io.faultline.console.syntax.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A pipeline as a statement: where it has to wait for the fabric, the rest of it comes later.
final class Pipelines {
    private Pipelines() {}

    /// A pipeline that ends in `ForEach-Object` is a loop: the fabric does what one round tells it before the next.
    static void run(Machine machine, Pipeline pipeline) {
        List<Link> links = pipeline.links();
        Evaluator evaluator = machine.evaluator();
        if (links.size() == 1
                && links.getFirst() instanceof Invocation command
                && evaluator.cmdlet(command).body() instanceof Body.Script(Routine routine)) {
            Call call = evaluator.invoker().bind(evaluator.cmdlet(command), command, Map.of());
            if (!command.name().equals(".")) { // which leaves its variables behind
                evaluator.variables().enter(Functions.arguments(evaluator, routine, call));
                machine.begin(new Frame.Called());
            }
            routine.blocks().toList().reversed().forEach(machine::begin);
            return;
        }
        if (links.size() == 1 && links.getFirst() instanceof Expression.Step step) {
            evaluator.value(step); // it says nothing when it stands for itself
            return;
        }
        int acts = acting(evaluator, links);
        if (acts >= 0 && acts < links.size() - 1) {
            Told told = machine.evaluator().told();
            Listing found = machine.evaluator().run(new Pipeline(links.subList(0, acts + 1), pipeline.span()), true);
            if (!found.errors().isEmpty()) {
                machine.give(Listing.of(List.of(), found.errors()));
            }
            List<Link> rest = new ArrayList<>(told.shown(pipeline.span()).links());
            rest.addAll(links.subList(acts + 1, links.size()));
            machine.begin(later(new Pipeline(rest, pipeline.span())));
            return;
        }
        if (links.size() > 1
                && links.getLast() instanceof Invocation last
                && body(last) instanceof Expression.Code(Routine routine, var _)) {
            Listing found = machine.evaluator().run(new Pipeline(links.subList(0, links.size() - 1), pipeline.span()));
            if (!found.errors().isEmpty()) {
                machine.give(Listing.of(List.of(), found.errors()));
            }
            Object before = machine.evaluator().variables().get("_");
            machine.begin(new Frame.Each(
                    "_",
                    found.rows().stream().<@Nullable Object>map(Objects::value).toList(),
                    routine.end(),
                    true,
                    before));
            return;
        }
        Listing found = machine.evaluator().run(pipeline);
        boolean asks = isQuestion(evaluator, links.getLast());
        if (asks || !found.rows().isEmpty() || !found.errors().isEmpty()) {
            machine.give(found);
        }
        if (!machine.evaluator().told().acted().isEmpty()) {
            machine.begin(later(machine.evaluator().told().shown(pipeline.span())));
        }
    }

    /// To be done once the fabric has done what it was told.
    private static Block later(Pipeline pipeline) {
        return new Block(List.of(new Statement.Run(pipeline, pipeline.span())), pipeline.span());
    }

    /// The place of the first cmdlet that acts; -1 when none does.
    private static int acting(Evaluator evaluator, List<Link> links) {
        for (int i = 0; i < links.size(); i++) {
            if (links.get(i) instanceof Invocation command
                    && evaluator.cmdlet(command).body() instanceof Body.Action) {
                return i;
            }
        }
        return -1;
    }

    /// Whether finding nothing is an answer.
    private static boolean isQuestion(Evaluator evaluator, Link link) {
        return switch (link) {
            case Invocation command -> !(evaluator.cmdlet(command).body() instanceof Body.Action);
            case Expression.Inner _ -> true;
            case Expression.Property property -> isQuestion(evaluator, property.of());
            case Expression _ -> false;
        };
    }

    /// The one block that `ForEach-Object` was given.
    private static @Nullable Expression body(Invocation command) {
        boolean loop = Aliases.whole(command.name()).equalsIgnoreCase("ForEach-Object");
        return loop
                        && command.elements().size() == 1
                        && command.elements().getFirst() instanceof Element.Positional(Expression value)
                ? value
                : null;
    }
}
