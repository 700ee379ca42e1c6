package io.faultline.lab.expression;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.SimpleType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds what would let a short expression exhaust the server's memory. Playing the solutions does not reveal it,
/// because a condition can hide it until a learner does something else.
///
/// CEL limits iterations but not the size of values: each `.map(x, x + x)` in a chain doubles one.
public final class ExpressionLimits {
    private static final int MAX_LENGTH = 2_000;

    private final CelAbstractSyntaxTree tree;
    private Optional<String> violation = Optional.empty();

    private ExpressionLimits(CelAbstractSyntaxTree tree) {
        this.tree = tree;
    }

    /// Returns the error message for an expression that exceeds a limit.
    public static Optional<String> findViolation(String text, CelAbstractSyntaxTree tree) {
        if (text.length() > MAX_LENGTH) {
            return Optional.of("The expression has more than " + MAX_LENGTH + " characters.");
        }
        var limits = new ExpressionLimits(tree);
        limits.visit(tree.getExpr(), Set.of(), false);
        return limits.violation;
    }

    /// Returns the loop variables in scope that an expression reads.
    ///
    /// @param iterated whether a loop runs over the value of the expression
    private Set<String> visit(CelExpr expression, Set<String> scope, boolean iterated) {
        var used = new TreeSet<String>();
        if (expression.getKind() == CelExpr.ExprKind.Kind.IDENT) {
            String name = expression.ident().name();
            return scope.contains(name) ? Set.of(name) : used;
        }
        if (expression.getKind() == CelExpr.ExprKind.Kind.COMPREHENSION) {
            var loop = expression.comprehension();
            var inner = new TreeSet<>(scope);
            inner.add(loop.iterVar());
            used.addAll(visit(loop.loopStep(), inner, iterated));
            used.remove(loop.iterVar());
            used.addAll(visit(loop.iterRange(), scope, true));
            return used;
        }
        int dependent = 0;
        for (CelExpr operand : operands(expression)) {
            Set<String> read = visit(operand, scope, iterated);
            dependent += read.isEmpty() ? 0 : 1;
            used.addAll(read);
        }
        if (iterated && dependent > 1 && joinsValues(expression)) {
            violation = Optional.of("A list operation runs over values that are joined from loop variables.");
        }
        if (isCall(expression, "matches")
                && !isPlainPattern(expression.call().args().getLast())) {
            violation = Optional.of("The pattern of matches() must be a text literal without {…} repetition.");
        }
        return used;
    }

    private static List<CelExpr> operands(CelExpr expression) {
        return switch (expression.getKind()) {
            case SELECT -> List.of(expression.select().operand());
            case CALL ->
                Stream.concat(expression.call().target().stream(), expression.call().args().stream())
                        .toList();
            case LIST -> expression.list().elements();
            case MAP ->
                expression.map().entries().stream()
                        .flatMap(entry -> Stream.of(entry.key(), entry.value()))
                        .toList();
            case STRUCT ->
                expression.struct().entries().stream()
                        .map(CelExpr.CelStruct.Entry::value)
                        .toList();
            case NOT_SET, CONSTANT, IDENT, COMPREHENSION -> List.of();
        };
    }

    private boolean joinsValues(CelExpr expression) {
        if (expression.getKind() != CelExpr.ExprKind.Kind.CALL) {
            return true;
        }
        return isCall(expression, "_+_")
                && tree.getType(expression.id())
                        .filter(type -> type.equals(SimpleType.INT) || type.equals(SimpleType.DOUBLE))
                        .isEmpty();
    }

    private static boolean isCall(CelExpr expression, String function) {
        return expression.getKind() == CelExpr.ExprKind.Kind.CALL
                && expression.call().function().equals(function);
    }

    private static boolean isPlainPattern(CelExpr pattern) {
        return pattern.getKind() == CelExpr.ExprKind.Kind.CONSTANT
                && pattern.constant().getKind() == CelConstant.Kind.STRING_VALUE
                && !pattern.constant().stringValue().contains("{");
    }
}
