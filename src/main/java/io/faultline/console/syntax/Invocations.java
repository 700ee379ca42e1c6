package io.faultline.console.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the commands in a syntax tree, including those in arguments, strings and script blocks.
public final class Invocations {
    private final List<Invocation> found = new ArrayList<>();

    private final List<Pipeline> pipelines = new ArrayList<>();

    private Invocations() {}

    /// Returns all pipelines, each before those that it contains.
    public static List<Pipeline> pipelines(Block script) {
        var search = new Invocations();
        search.block(script);
        return List.copyOf(search.pipelines);
    }

    public static List<Invocation> in(Block script) {
        var search = new Invocations();
        search.block(script);
        return List.copyOf(search.found);
    }

    private void block(@Nullable Block block) {
        if (block != null) {
            block.statements().forEach(this::statement);
        }
    }

    private void pipeline(@Nullable Pipeline pipeline) {
        if (pipeline != null) {
            pipelines.add(pipeline);
            links(pipeline.links());
        }
    }

    private void statement(Statement statement) {
        switch (statement) {
            case Statement.Run run -> pipeline(run.pipeline());
            case Statement.Assignment assignment -> {
                link(assignment.target());
                statement(assignment.value());
            }
            case Statement.If choice -> {
                choice.branches().forEach(branch -> {
                    pipeline(branch.condition());
                    block(branch.then());
                });
                block(choice.otherwise());
            }
            case Statement.ForEach loop -> {
                pipeline(loop.in());
                block(loop.body());
            }
            case Statement.While loop -> {
                pipeline(loop.goesOn());
                block(loop.body());
                Stream.ofNullable(loop.next()).forEach(this::statement);
            }
            case Statement.Try attempt -> {
                block(attempt.body());
                attempt.rescues().forEach(rescue -> block(rescue.then()));
                block(attempt.last());
            }
            case Statement.Trap trap -> block(trap.handler().then());
            case Statement.Switch choice -> {
                pipeline(choice.of());
                choice.cases().forEach(one -> {
                    Stream.ofNullable(one.when()).forEach(this::link);
                    block(one.then());
                });
            }
            case Statement.Define function -> function.routine().blocks().forEach(this::block);
            case Statement.Labelled labelled -> statement(labelled.loop());
            case Statement.Leave leave -> pipeline(leave.value());
            case Statement.Together together -> block(together.block());
        }
    }

    private void links(List<? extends Link> links) {
        links.forEach(this::link);
    }

    private void link(Link link) {
        switch (link) {
            case Invocation call -> {
                found.add(call);
                Stream.ofNullable(call.called()).forEach(this::link);
                call.elements().forEach(this::element);
            }
            case Expression.Word _, Expression.Literal _, Expression.Variable _, Expression.Constant _ -> {}
            case Expression.Expandable text -> links(text.parts());
            case Expression.Many many -> links(many.values());
            case Expression.Property property -> link(property.of());
            case Expression.Named named -> links(List.of(named.of(), named.name()));
            case Expression.Index index -> links(List.of(index.of(), index.at()));
            case Expression.Inner inner -> statement(inner.statement());
            case Expression.Outputs outputs -> block(outputs.block());
            case Expression.Code code -> code.routine().blocks().forEach(this::block);
            case Expression.Hash hash ->
                hash.entries().forEach(entry -> {
                    link(entry.key());
                    statement(entry.value());
                });
            case Expression.Unary unary -> link(unary.operand());
            case Expression.Binary binary -> links(List.of(binary.left(), binary.right()));
            case Expression.Ternary choice -> links(List.of(choice.condition(), choice.then(), choice.otherwise()));
            case Expression.Static call -> links(call.arguments());
            case Expression.Method call -> {
                link(call.of());
                links(call.arguments());
            }
            case Expression.Step step -> link(step.target());
        }
    }

    private void element(Element element) {
        switch (element) {
            case Element.Bound bound -> link(bound.value());
            case Element.Positional positional -> link(positional.value());
            case Element.Flag _, Element.Splat _ -> {}
        }
    }
}
