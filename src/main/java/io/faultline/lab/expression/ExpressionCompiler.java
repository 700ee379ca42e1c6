package io.faultline.lab.expression;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationResult;
import dev.cel.common.types.CelType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.Program;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Compiles CEL expressions for one set of variables.
///
/// CEL declares all its standard functions again for each expression, which is most of the time of reading a lab.
/// Revisions, copies and edits of a lab repeat nearly all its expressions, so recent results are cached.
public final class ExpressionCompiler {
    private static final int MAX_CACHED = 4_000;
    private static final int MAX_CACHED_LENGTH = 500;

    private record Key(Cel base, Map<String, CelType> variables, String text) {}

    /// The least recently used entry comes first.
    private static final SequencedMap<Key, SoftReference<CelValidationResult>> CACHE = new LinkedHashMap<>();

    private final Cel base;
    private final Map<String, CelType> variables;
    private final Cel cel;

    /// @param base a constant, because it is compared by identity
    public ExpressionCompiler(Cel base, Map<String, CelType> variables) {
        this.base = base;
        this.variables = new TreeMap<>(variables);
        CelBuilder builder = base.toCelBuilder();
        this.variables.forEach(builder::addVar);
        this.cel = builder.build();
    }

    public CelValidationResult compile(String text) {
        if (text.length() > MAX_CACHED_LENGTH) {
            return cel.compile(text);
        }
        var key = new Key(base, variables, text);
        CelValidationResult result = find(key).orElseGet(() -> cel.compile(text));
        store(key, result);
        return result;
    }

    public Program createProgram(CelAbstractSyntaxTree tree) throws CelEvaluationException {
        return cel.createProgram(tree);
    }

    private static synchronized Optional<CelValidationResult> find(Key key) {
        return Optional.ofNullable(CACHE.get(key)).map(SoftReference::get);
    }

    private static synchronized void store(Key key, CelValidationResult result) {
        CACHE.putLast(key, new SoftReference<>(result));
        if (CACHE.size() > MAX_CACHED) {
            CACHE.pollFirstEntry();
        }
    }
}
