package io.faultline.console.syntax;

import io.faultline.console.grammar.PowerShellParser.*;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/// ANTLR's tree as our records: statements and commands. [ExpressionReader] has the values.
final class TreeReader {
    private static final Pattern MANDATORY =
            Pattern.compile("(?i)[(,]\\s*+Mandatory\\s*+(=\\s*+(\\$true|1)\\s*+)?[,)]");
    private static final Pattern CONVERTED =
            Pattern.compile("(?i)\\[(string|int|int32|int64|long|double|datetime|timespan)(\\[])?]");

    private final String text;
    private final ExpressionReader expressions;

    /// @param depth how many texts in quotes this one stands in
    TreeReader(String text, int depth) {
        this.text = text;
        this.expressions = new ExpressionReader(this, text, depth);
    }

    /// What a script takes has the values that it says itself.
    Block script(ScriptContext tree) {
        Block body = tree.statements() == null ? namedBlocks(tree) : block(tree.statements());
        List<Statement> all = new ArrayList<>();
        boolean readsBound =
                tree.declarations() != null && text.toLowerCase(Locale.ROOT).contains("boundparameters");
        if (readsBound) {
            all.addAll(Syntax.read("$PSBoundParameters = @{}").statements());
        }
        for (Routine.Declaration declared : declarations(tree.declarations())) {
            if (declared.otherwise() == null
                    && !declared.said().toLowerCase(Locale.ROOT).contains("parametersetname")
                    && MANDATORY.matcher(declared.said()).find()) {
                all.addAll(requireValue(declared.name()));
            }
            if (readsBound && declared.otherwise() == null) { // a variable that was set before stands for the argument
                String variable = "${" + declared.name() + "}";
                all.addAll(Syntax.read("if ($null -ne " + variable + ") { $PSBoundParameters[" + "'"
                                + declared.name().replace("'", "''") + "'] = " + variable + " }")
                        .statements());
            }
            if (declared.otherwise() == null) { // an omitted parameter is defined all the same
                String variable = "${" + declared.name() + "}";
                String omitted = declared.type().equalsIgnoreCase("[switch]") ? "$false" : "$null";
                all.addAll(Syntax.read("if ($null -eq (& { Set-StrictMode -Off; " + variable + " })) { " + variable
                                + " = " + omitted + " }")
                        .statements());
            }
            if (declared.otherwise() instanceof Expression value) {
                Span at = value.span();
                all.add(new Statement.Assignment(
                        new Expression.Variable(declared.name(), at),
                        "=",
                        new Statement.Run(new Pipeline(List.of(converted(declared, value)), at), at),
                        at));
            }
        }
        all.addAll(body.statements());
        return new Block(all, body.span());
    }

    private static Expression converted(Routine.Declaration declared, Expression value) {
        return CONVERTED.matcher(declared.type()).matches()
                ? new Expression.Unary(declared.type(), value, value.span())
                : value;
    }

    /// A pasted script has no arguments, so a mandatory parameter needs a variable that was set before.
    private static List<Statement> requireValue(String name) {
        String message = "Prompting for the mandatory parameter " + name
                + " is not supported in this simulator. Set the variable $" + name + " before you run the script.";
        return Syntax.read("if ($null -eq ${" + name + "}) { throw " + Quotes.quote(message) + " }")
                .statements();
    }

    /// Runs the `begin`, `process` and `end` blocks of a script as a dot-sourced script block.
    private Block namedBlocks(ScriptContext tree) {
        Span span = span(tree.PHASE(0).getSymbol(), tree.block().getLast().getStop());
        Map<String, Block> phases = phases(tree.PHASE(), tree.block());
        Block end = phases.getOrDefault("end", new Block(List.of(), span));
        Expression code =
                new Expression.Code(new Routine(List.of(), phases.get("begin"), phases.get("process"), end, ""), span);
        Invocation call = new Invocation(".", span, List.of(), span, code, List.of());
        return new Block(List.of(new Statement.Run(new Pipeline(List.of(call), span), span)), span);
    }

    private Map<String, Block> phases(List<TerminalNode> names, List<BlockContext> blocks) {
        Map<String, Block> phases = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 0; i < names.size(); i++) {
            phases.put(names.get(i).getText(), block(blocks.get(i)));
        }
        return phases;
    }

    Block block(StatementsContext tree) {
        List<Statement> statements = new ArrayList<>();
        for (int i = 0; i < tree.getChildCount(); i++) {
            switch (tree.getChild(i)) {
                case CompoundContext compound -> statements.add(compound(compound));
                case SimpleContext simple -> statements.add(simple(simple));
                default -> {}
            }
        }
        return new Block(statements, statements.isEmpty() ? new Span(text, 0, 0) : span(tree));
    }

    Block block(BlockContext tree) {
        return block(tree.statements());
    }

    Statement statement(StatementContext tree) {
        return tree.compound() != null ? compound(tree.compound()) : simple(tree.simple());
    }

    private Statement compound(CompoundContext tree) {
        Span span = span(tree);
        return switch (tree) {
            case ChoiceContext c -> {
                // Each accessor of ANTLR's tree searches all children, so a loop must not call one.
                List<RunContext> conditions = c.run();
                List<BlockContext> blocks = c.block();
                List<Statement.Branch> branches = IntStream.range(0, conditions.size())
                        .mapToObj(i -> new Statement.Branch(condition(conditions.get(i)), block(blocks.get(i))))
                        .toList();
                yield new Statement.If(
                        branches, c.ELSE() == null ? null : block(c.block().getLast()), span);
            }
            case LoopContext e ->
                new Statement.ForEach(
                        ExpressionReader.name(e.VARIABLE().getText()), pipeline(e.pipeline()), block(e.block()), span);
            case CountContext f -> count(f, span);
            case RepeatContext w -> new Statement.While(condition(w.run()), false, false, block(w.block()), null, span);
            case RepeatAfterContext d ->
                new Statement.While(condition(d.run()), d.UNTIL() != null, true, block(d.block()), null, span);
            case AttemptContext t ->
                new Statement.Try(
                        block(t.block(0)),
                        t.rescue().stream()
                                .map(rescue -> new Statement.Rescue(
                                        Stream.concat(rescue.TYPE().stream(), rescue.CONSTANT().stream())
                                                .map(TerminalNode::getText)
                                                .toList(),
                                        block(rescue.block())))
                                .toList(),
                        t.FINALLY() == null ? null : block(t.block().getLast()),
                        span);
            case HandlerContext h ->
                new Statement.Trap(
                        new Statement.Rescue(h.type == null ? List.of() : List.of(h.type.getText()), block(h.block())),
                        span);
            case ChooseContext c -> choose(c, span);
            case LabelledContext l ->
                new Statement.Labelled(l.LABEL().getText().substring(1), compound(l.compound()), span);
            case DefineContext d -> {
                Routine code = routine(d.code());
                List<Routine.Declaration> parameters = new ArrayList<>(declarations(d.declarations()));
                parameters.addAll(code.parameters());
                boolean filters = d.FUNCTION().getText().equalsIgnoreCase("filter");
                yield new Statement.Define(
                        d.WORD().getText(),
                        new Routine(
                                parameters,
                                code.begin(),
                                filters ? code.end() : code.process(),
                                filters ? new Block(List.of(), span) : code.end(),
                                code.attributes()),
                        span);
            }
            default -> throw new IllegalStateException(tree.getText());
        };
    }

    private Statement choose(ChooseContext tree, Span span) {
        String how = tree.PARAMETER().stream()
                .map(flag -> flag.getText().substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" "));
        List<UnaryContext> labels = tree.unary();
        List<BlockContext> blocks = tree.block();
        List<Statement.Case> cases = IntStream.range(0, labels.size())
                .mapToObj(i -> {
                    Expression when = expressions.unary(labels.get(i));
                    boolean other =
                            when instanceof Expression.Word(String text, var _) && text.equalsIgnoreCase("default");
                    return new Statement.Case(other ? null : when, block(blocks.get(i)));
                })
                .toList();
        return new Statement.Switch(
                pipeline(tree.pipeline()),
                how.contains("wildcard") ? "wildcard" : how.contains("regex") ? "regex" : "",
                how.contains("casesensitive"),
                cases,
                span);
    }

    Routine routine(CodeContext tree) {
        Map<String, Block> phases = phases(tree.PHASE(), tree.block());
        Block whole = tree.statements() == null ? new Block(List.of(), span(tree)) : block(tree.statements());
        return new Routine(
                declarations(tree.declarations()),
                phases.get("begin"),
                phases.get("process"),
                phases.getOrDefault("end", whole),
                tree.PARAM() == null
                        ? ""
                        : span(tree)
                                .line()
                                .substring(span(tree).from(), span(tree.PARAM()).from()));
    }

    private List<Routine.Declaration> declarations(@Nullable DeclarationsContext tree) {
        return tree == null
                ? List.of()
                : tree.declaration().stream().map(this::declaration).toList();
    }

    private Routine.Declaration declaration(DeclarationContext tree) {
        return new Routine.Declaration(
                ExpressionReader.name(tree.VARIABLE().getText()),
                tree.ATTRIBUTE().stream().map(TerminalNode::getText).collect(Collectors.joining()),
                tree.TYPE().isEmpty() ? "" : tree.TYPE().getLast().getText(),
                tree.expression() == null ? null : expressions.expression(tree.expression()));
    }

    private Statement count(CountContext tree, Span span) {
        Statement loop = new Statement.While(
                tree.run() == null ? null : condition(tree.run()),
                false,
                false,
                block(tree.block()),
                tree.next == null ? null : simple(tree.next),
                span);
        return tree.first == null ? loop : new Statement.Together(new Block(List.of(simple(tree.first), loop), span));
    }

    Statement simple(SimpleContext tree) {
        Span span = span(tree);
        return switch (tree) {
            case LeaveContext l -> {
                String word = l.LEAVE().getText().toLowerCase(Locale.ROOT);
                Pipeline value = l.pipeline() == null ? null : pipeline(l.pipeline());
                String label = value != null && (word.equals("break") || word.equals("continue"))
                        ? value.span().text()
                        : "";
                yield new Statement.Leave(word, label, label.isEmpty() ? value : null, span);
            }
            case GoContext g -> run(g.run(), span);
            default -> throw new IllegalStateException(tree.getText());
        };
    }

    private Statement run(RunContext tree, Span span) {
        if (!tree.CHAIN().isEmpty()) {
            return chain(tree, span);
        }
        if (tree.ASSIGN() == null) {
            return new Statement.Run(pipeline(tree.pipeline(0)), span);
        }
        if (!(pipeline(tree.pipeline(0)).links() instanceof List<Link> links
                && links.size() == 1
                && links.getFirst() instanceof Expression target)) {
            throw Misreading.notAssignable(span(tree.pipeline(0)));
        }
        return new Statement.Assignment(
                target, ExpressionReader.operator(tree.ASSIGN().getText()), statement(tree.statement()), span);
    }

    /// Reads `a && b || c` as `if ($true) { a }; if ($?) { b }; if (-not $?) { c }`.
    private Statement chain(RunContext tree, Span span) {
        List<Statement> steps = new ArrayList<>();
        List<PipelineContext> pipelines = tree.pipeline();
        List<TerminalNode> operators = tree.CHAIN();
        for (int i = 0; i < pipelines.size(); i++) {
            Span at = span(pipelines.get(i));
            Expression condition = i == 0 ? new Expression.Literal(true, at) : new Expression.Variable("?", at);
            if (i > 0 && operators.get(i - 1).getText().equals("||")) {
                condition = new Expression.Unary("not", condition, at);
            }
            Block body = new Block(List.of(new Statement.Run(pipeline(pipelines.get(i)), at)), at);
            steps.add(new Statement.If(
                    List.of(new Statement.Branch(new Pipeline(List.of(condition), at), body)), null, at));
        }
        return new Statement.Together(new Block(steps, span));
    }

    /// `if ($vm = Get-VM SQL01)` asks for what it has set.
    private Pipeline condition(RunContext tree) {
        Span span = span(tree);
        Statement statement = run(tree, span);
        return statement instanceof Statement.Run(Pipeline pipeline, var _)
                ? pipeline
                : new Pipeline(List.of(new Expression.Inner(statement, span)), span);
    }

    Pipeline pipeline(PipelineContext tree) {
        return new CommandReader(this, expressions).pipeline(tree);
    }

    Span span(ParserRuleContext tree) {
        return span(tree.getStart(), tree.getStop() == null ? tree.getStart() : tree.getStop());
    }

    Span span(TerminalNode node) {
        return span(node.getSymbol(), node.getSymbol());
    }

    Span span(Token first, Token last) {
        int from = Math.min(first.getStartIndex(), text.length());
        return new Span(text, from, Math.clamp(last.getStopIndex() + 1, from, text.length()));
    }
}
