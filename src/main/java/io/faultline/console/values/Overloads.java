package io.faultline.console.values;

import io.faultline.console.ShellFailure;
import io.faultline.console.syntax.Span;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The numbers of arguments that supported methods take, so that no argument is ignored.
final class Overloads {
    /// After each colon stand the supported counts. Methods that are not listed check their own arguments.
    private static final String COUNTS = """
            toupper:0 tolower:0 toupperinvariant:0 tolowerinvariant:0 startswith:12 endswith:12 contains:12 indexof:123
            lastindexof:12 indexofany:1 compareto:1 chars:1 tochararray:0 getenumerator:0 insert:23 set_item:2 trygetvalue:2 replace:23 padleft:12
            padright:12 substring:12 remove:12 gettype:0 equals:12 tostring:012 toarray:0 clone:0 addrange:1 removeat:1
            clear:0 reverse:0 sort:0 containskey:1 containsvalue:1 adddays:1 addhours:1 addminutes:1 addseconds:1
            addmilliseconds:1 addmonths:1 addyears:1 subtract:1 add:12 where:123 enqueue:1 push:1 removerange:2 getrange:2
            math.round:123 math.floor:1 math.ceiling:1 math.truncate:1 math.abs:1 math.min:2 math.max:2 math.pow:2
            math.sqrt:1 math.log:12 math.log10:1 math.exp:1 math.clamp:3 string.compare:23 string.equals:23 array.indexof:2
            array.sort:1 array.reverse:1 int32.parse:1 int64.parse:1 double.parse:1 int32.tryparse:2 int64.tryparse:2
            double.tryparse:2 convert.tostring:12 convert.toint32:12 convert.toint64:12 convert.todouble:1""";

    /// Methods for which every other count is an error in .NET Framework as well.
    private static final Pattern COMPLETE = Pattern.compile(
            "substring|pad(left|right)|add(days|hours|minutes|seconds|months|years)|containskey|math\\..*");

    private static final Map<String, String> SUPPORTED = new TreeMap<>();

    static {
        for (String entry : COUNTS.split("\\s+", -1)) {
            SUPPORTED.put(entry.substring(0, entry.indexOf(':')), entry.substring(entry.indexOf(':') + 1));
        }
    }

    private Overloads() {}

    static void check(String method, List<@Nullable Object> arguments, Span at) {
        String counts = SUPPORTED.get(method);
        if (counts != null && (arguments.size() > 9 || counts.indexOf('0' + arguments.size()) < 0)) {
            boolean invalid = COMPLETE.matcher(method).matches()
                    || (method.equals("replace") && arguments.size() < 2)
                    || (method.matches("to(upper|lower)") && arguments.size() > 1);
            throw invalid ? invalid(method, arguments) : unsupported(method, arguments, at);
        }
    }

    static ShellFailure invalid(String method, List<@Nullable Object> arguments) {
        return Faults.operator(
                "MethodException",
                "Cannot find an overload for \"" + method + "\" and the argument count: \"" + arguments.size() + "\".");
    }

    static ShellFailure unsupported(String method, List<@Nullable Object> arguments, Span at) {
        return Faults.notModelled("Calling '" + method + "' with " + arguments.size() + " argument(s)", at);
    }
}
