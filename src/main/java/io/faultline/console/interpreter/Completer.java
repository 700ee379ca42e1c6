package io.faultline.console.interpreter;

import io.faultline.console.Completion;
import io.faultline.console.ConsoleOptions;
import io.faultline.console.Reply;
import io.faultline.console.Rows;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Type;
import io.faultline.console.cmdlet.fault.IncidentCmdlets;
import io.faultline.console.rows.Column;
import io.faultline.console.syntax.Piece;
import io.faultline.console.syntax.Piece.Kind;
import io.faultline.console.syntax.Quotes;
import io.faultline.fabric.state.FabricState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// What may come next: cmdlets, then parameters and values of the cmdlet, names from the fabric, properties of a
/// result.
public final class Completer {
    /// Nobody reads more names.
    private static final int MOST = 100;

    private final FabricState state;
    private final Cursor cursor;
    private final ConsoleOptions options;
    private final Function<String, Reply> preview;

    private Completer(FabricState state, Cursor cursor, ConsoleOptions options, Function<String, Reply> preview) {
        this.state = state;
        this.cursor = cursor;
        this.options = options;
        this.preview = preview;
    }

    /// Returns the completions at the caret.
    ///
    /// @param preview evaluates a pipeline without side effects, to find the properties of its result
    public static List<Completion> of(
            FabricState state, String line, int caret, ConsoleOptions options, Function<String, Reply> preview) {
        return new Completer(state, Cursor.at(line, caret), options, preview).completions();
    }

    private List<Completion> completions() {
        if (cursor.isMember()) {
            return offers(properties(cursor.owner()).map(p -> "." + p), "property");
        }
        if (cursor.before().isEmpty()) {
            return offers(Catalog.listed(options).map(Cmdlet::name), "cmdlet");
        }
        Optional<Cmdlet> cmdlet = Optional.of(cursor.before().getFirst())
                .filter(piece -> piece.kind() == Kind.COMMAND)
                .flatMap(piece -> Catalog.find(piece.text()))
                .flatMap(found -> IncidentCmdlets.described(found, options));
        if (cmdlet.isEmpty() || cursor.isClosed()) {
            return List.of();
        }
        Usage usage = Usage.of(
                cmdlet.get(), cursor.before().subList(1, cursor.before().size()));
        if (cursor.begun().kind() == Kind.PARAMETER || cursor.begun().text().equals("-")) {
            boolean letters = cursor.begun().text().length() > 1; // which may mean one that every cmdlet has
            return offers(names(letters ? usage.free() : cmdlet.get().parameters(), usage), "parameter");
        }
        List<Completion> values = usage.next().map(this::values).orElse(List.of());
        boolean mayBeParameter = cursor.begun().text().isEmpty() && values.isEmpty() && !usage.isAwaited();
        return mayBeParameter ? offers(names(cmdlet.get().parameters(), usage), "parameter") : values;
    }

    private static Stream<String> names(List<Parameter> those, Usage usage) {
        return those.stream().filter(usage.free()::contains).map(parameter -> "-" + parameter.name());
    }

    private List<Completion> values(Parameter parameter) {
        return switch (parameter.type()) {
            case Type.Choice choice -> offers(choice.words().stream(), "value");
            case Type.Text text -> offers(names(text.names()), "name");
            case Type.Expression _
            when parameter.isCalled("RecoveryPlan") -> offers(names(Names.RECOVERY_PLAN), "name");
            case Type.Expression _ ->
                parameter.name().endsWith("Property") || parameter.name().equals("GroupBy")
                        ? offers(properties(cursor.upstream()), "property")
                        : List.of();
            case Type.Switch _, Type.Whole _, Type.Amount _, Type.Table _ -> List.of();
        };
    }

    private Stream<String> names(Names names) {
        return names == Names.CMDLET
                ? Catalog.listed(options).map(Cmdlet::name)
                : names.in(state, cursor.begun().begun()).distinct().limit(MOST);
    }

    /// Asked of a result itself, so that nothing is offered that is not there.
    private Stream<String> properties(String pipeline) {
        if (returnsJob(pipeline)) {
            return io.faultline.console.rows.Kind.JOB.columns().stream().map(Column::property);
        }
        List<String> found = pipeline.isBlank() ? List.of() : columns(ofOne(pipeline));
        return (found.isEmpty() && !pipeline.isBlank() ? columns(pipeline) : found).stream();
    }

    /// A preview starts no job and knows none, so there is no object to ask.
    private static boolean returnsJob(String pipeline) {
        return Piece.of(pipeline).reversed().stream()
                .takeWhile(piece -> piece.kind() != Kind.PIPE)
                .anyMatch(piece -> piece.text().matches("(?i)-AsJob|(Get|Start|Wait)-Job"));
    }

    /// The same for the first object only, which has the properties of all: `Get-VM SQL01` for `Get-VM`.
    private String ofOne(String pipeline) {
        List<Piece> pieces = Piece.of(pipeline);
        boolean whole = pieces.size() == 1 || pieces.size() > 1 && pieces.get(1).kind() == Kind.PIPE;
        return Catalog.find(pieces.getFirst().text())
                .filter(_ -> whole)
                .flatMap(cmdlet -> cmdlet.positional().stream().findFirst())
                .flatMap(parameter -> parameter.type() instanceof Type.Text(Names names)
                        ? names.in(state, "").findFirst()
                        : Optional.empty())
                .map(name -> new StringBuilder(pipeline)
                        .insert(pieces.getFirst().to(), " " + Quotes.quote(name))
                        .toString())
                .orElse(pipeline);
    }

    private List<String> columns(String pipeline) {
        return preview.apply(pipeline + " | Get-Member | Select-Object Name") instanceof Rows rows
                ? rows.cells().stream().map(List::getFirst).distinct().toList()
                : List.of();
    }

    private List<Completion> offers(Stream<String> candidates, String kind) {
        Piece begun = cursor.begun();
        String start = begun.begun();
        return candidates
                .filter(c -> c.regionMatches(true, 0, start, 0, start.length()))
                .map(c -> new Completion(begun.from(), begun.to(), kind.equals("name") ? Quotes.quote(c) : c, kind))
                .toList();
    }
}
