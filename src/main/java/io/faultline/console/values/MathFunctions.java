package io.faultline.console.values;

import io.faultline.console.rows.Cells;
import io.faultline.console.syntax.Span;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The static methods of `[math]`. As in .NET, most of them return a Double even if the result is whole.
final class MathFunctions {
    private MathFunctions() {}

    static Object call(String name, List<@Nullable Object> given, Span at) {
        Object first = given.isEmpty() ? null : given.getFirst();
        double x = Numeric.number(first);
        return switch (name) {
            case "round" ->
                round(
                        first,
                        given.size() > 1 && given.get(1) instanceof Number digits ? digits.doubleValue() : 0,
                        Cells.text(given.getLast()).equalsIgnoreCase("AwayFromZero"));
            case "floor" -> Math.floor(x);
            case "ceiling" -> Math.ceil(x);
            case "truncate" -> x < 0 ? Math.ceil(x) : Math.floor(x);
            case "abs" -> likeFirst(Math.abs(x), first);
            case "sign" -> (long) Math.signum(x);
            case "min" -> likeFirst(Math.min(x, Numeric.number(given.get(1))), first);
            case "max" -> likeFirst(Math.max(x, Numeric.number(given.get(1))), first);
            case "clamp" ->
                likeFirst(Math.min(Math.max(x, Numeric.number(given.get(1))), Numeric.number(given.get(2))), first);
            case "pow" -> StrictMath.pow(x, Numeric.number(given.get(1)));
            case "sqrt" -> Math.sqrt(x);
            case "exp" -> StrictMath.exp(x);
            case "log10" -> StrictMath.log10(x);
            case "log" -> StrictMath.log(x) / (given.size() < 2 ? 1 : StrictMath.log(Numeric.number(given.get(1))));
            default -> throw Faults.notModelled("[math]::" + name, at);
        };
    }

    /// PowerShell chooses the overload by the first argument, so `[math]::Max(0, 2.5)` is 2.
    private static Object likeFirst(double result, @Nullable Object first) {
        boolean integer = first instanceof Long || first instanceof Integer;
        return integer && Math.abs(result) < 9e18 ? (Object) (long) Math.rint(result) : (Object) result;
    }

    /// Half goes to the even number, as in .NET.
    private static Object round(@Nullable Object value, double digits, boolean awayFromZero) {
        if (digits < 0 || digits > 15) {
            throw Faults.operator(
                    "ArgumentOutOfRangeException", "Rounding digits must be between 0 and 15, inclusive.");
        }
        RoundingMode mode = awayFromZero ? RoundingMode.HALF_UP : RoundingMode.HALF_EVEN;
        if (value instanceof BigDecimal decimal) {
            return decimal.setScale(Math.min(decimal.scale(), (int) digits), mode);
        }
        double number = Numeric.number(value);
        double scale = StrictMath.pow(10, (int) digits);
        return Math.abs(number) < 1e16
                ? new BigDecimal(number * scale).setScale(0, mode).doubleValue() / scale
                : number;
    }
}
