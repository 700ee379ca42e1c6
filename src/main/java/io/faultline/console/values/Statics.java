package io.faultline.console.values;

import io.faultline.console.budget.Budget;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Compare;
import io.faultline.console.rows.EnumValue;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Version;
import io.faultline.console.syntax.Span;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The few of .NET's functions that reports reckon with: `[math]::Round($size, 2)`. No type stands behind them.
public final class Statics {
    private static final String TLS = "System.Net.SecurityProtocolType";

    private Statics() {}

    public static @Nullable Object call(String type, String name, List<@Nullable Object> given, Span at) {
        Object first = given.isEmpty() ? null : given.getFirst();
        Object second = given.size() < 2 ? null : given.get(1);
        String of = NetTypes.plain(type);
        String word = of + "." + name.toLowerCase(Locale.ROOT);
        if (of.equals("datetime")) {
            return Times.callStatic(name.toLowerCase(Locale.ROOT), given, at);
        }
        Overloads.check(word, given, at);
        if (of.equals("regex") && word.matches("regex.(ismatch|match|matches|replace|split)") && given.size() > 1) {
            int options = word.equals("regex.replace") ? 3 : 2;
            List<@Nullable Object> arguments = new ArrayList<>(given.subList(0, Math.min(options, given.size())));
            return NetObjects.Regex.of(arguments.remove(1), given.size() > options ? given.get(options) : null, at)
                    .call(name.toLowerCase(Locale.ROOT), arguments, at);
        }
        if (of.equals("math")) {
            return MathFunctions.call(name.toLowerCase(Locale.ROOT), given, at);
        }
        return switch (word) {
            case "io.path.getfilename" -> fileName(first);
            case "io.path.getdirectoryname" -> {
                String path = Cells.text(first);
                int end = path.length() - fileName(first).length();
                yield path.substring(0, end == 3 && path.charAt(1) == ':' ? end : Math.max(0, end - 1));
            }
            case "gc.collect" -> null;
            case "io.path.changeextension" -> {
                String path = Cells.text(first);
                String stem = path.substring(0, path.length() - fileName(first).length() + extensionStart(first));
                yield second == null
                        ? stem
                        : stem + (Cells.text(second).startsWith(".") ? "" : ".") + Cells.text(second);
            }
            case "io.path.getextension" -> fileName(first).substring(extensionStart(first));
            case "io.path.getfilenamewithoutextension" -> fileName(first).substring(0, extensionStart(first));

            case "enum.getvalues" -> EnumValue.all(typeName(first));
            case "enum.getnames" ->
                EnumValue.all(typeName(first)).stream().map(EnumValue::name).toList();
            case "uri.escapedatastring" ->
                URLEncoder.encode(Texts.scanned(Cells.text(first)), StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("*", "%2A")
                        .replace("%7E", "~");
            case "stopwatch.startnew" -> new NetObjects.Stopwatch(true);
            case "char.isdigit" -> Cells.text(first).chars().allMatch(Character::isDigit);
            case "char.isletter" -> Cells.text(first).chars().allMatch(Character::isLetter);
            case "char.isupper" -> Cells.text(first).chars().allMatch(Character::isUpperCase);
            case "boolean.parse", "convert.toboolean" -> {
                if (first instanceof String text && !text.strip().matches("(?i)true|false")) {
                    throw Numeric.notConvertible(text, "[bool]");
                }
                yield first instanceof String text ? text.strip().equalsIgnoreCase("true") : Objects.isTrue(first);
            }
            case "int32.tryparse", "int64.tryparse", "double.tryparse" -> {
                if (!(second instanceof NetObjects.Ref result)) {
                    throw Numeric.notConvertible(second, "[ref]");
                }
                Object parsed = parse(of, first);
                result.writer().accept(parsed == null ? 0L : parsed);
                yield parsed != null;
            }
            case "int32.parse", "int64.parse", "double.parse" ->
                Optional.ofNullable(parse(of, first))
                        .orElseThrow(
                                () -> Faults.operator("FormatException", "Input string was not in a correct format."));
            case "array.sort", "array.reverse" -> {
                if (!(first instanceof ArrayList<?> array)) {
                    throw Faults.notModelled("Changing this array in place", at);
                }
                Budget.work(array.size());
                if (word.equals("array.sort")) {
                    array.sort(Compare.ORDER);
                } else {
                    Collections.reverse(array);
                }
                yield null;
            }
            case "string.isnullorempty" -> Cells.text(first).isEmpty();
            case "string.isnullorwhitespace" -> Cells.text(first).isBlank();
            case "string.join" -> Operation.joined(given.size() == 2 ? second : rest(given), Cells.text(first));
            case "string.concat" -> Operation.joined(given.size() == 1 ? first : given, "");
            case "string.format" ->
                NetFormat.of(Cells.text(first), second instanceof Collection<?> ? Objects.list(second) : rest(given));
            case "string.compare" ->
                Texts.compare(Cells.text(first), Cells.text(second), given.size() > 2 && Texts.isBlind(given));
            case "string.equals" ->
                Texts.compare(Cells.text(first), Cells.text(second), given.size() > 2 && Texts.isBlind(given)) == 0;
            case "array.indexof" -> Lists.method(Objects.list(first), "indexof", rest(given), at);
            case "regex.escape" -> Texts.scanned(Cells.text(first)).replaceAll("[\\\\*+?|{\\[()^$.# ]", "\\\\$0");
            case "timespan.fromdays" -> span(first, 86_400);
            case "timespan.fromhours" -> span(first, 3_600);
            case "timespan.fromminutes" -> span(first, 60);
            case "timespan.fromseconds" -> span(first, 1);
            case "timespan.frommilliseconds" -> Times.ofSeconds(Numeric.number(first) / 1_000);
            case "timespan.fromticks", "timespan.parse", "version.parse", "ipaddress.parse", "net.ipaddress.parse" ->
                Numeric.cast(of, first);
            case "convert.toint32", "convert.toint64", "convert.todouble", "convert.tostring" ->
                second == null
                        ? Numeric.cast(name.substring(2), first)
                        : inBase(word, first, (int) Numeric.number(second));
            default -> {
                if (name.equalsIgnoreCase("new")) {
                    yield made(type, given, at);
                }
                yield NetLibrary.call(word, given).orElseThrow(() -> Faults.notModelled("[" + type + "]::" + name, at));
            }
        };
    }

    private static List<@Nullable Object> rest(List<@Nullable Object> given) {
        return given.subList(Math.min(1, given.size()), given.size());
    }

    private static @Nullable Object parse(String type, @Nullable Object value) {
        String text = Cells.text(value).strip();
        return text.matches(type.equals("double") ? "[+-]?[\\d,.]++([eE][+-]?\\d++)?" : "[+-]?\\d++")
                ? Numeric.tryCast(type, text)
                : null;
    }

    private static String typeName(@Nullable Object type) {
        return Cells.text(type instanceof Row row ? row.get("FullName") : type);
    }

    private static String fileName(@Nullable Object path) {
        String text = Cells.text(path);
        return text.substring(Math.max(text.lastIndexOf('\\'), text.lastIndexOf('/')) + 1);
    }

    private static int extensionStart(@Nullable Object path) {
        String name = fileName(path);
        return name.contains(".") ? name.lastIndexOf('.') : name.length();
    }

    private static Object inBase(String method, @Nullable Object value, int base) {
        if (!List.of(2, 8, 10, 16).contains(base)) {
            throw Faults.operator("ArgumentException", "Invalid Base.");
        }
        if (method.equals("convert.tostring")) {
            return base == 10 ? Cells.text(value) : NumberFormats.unsigned((long) Numeric.number(value), base);
        }
        try {
            long number = Long.parseLong(Cells.text(value).replaceFirst("^0[xX]", ""), base);
            return method.equals("convert.toint32") ? (long) (int) number : number;
        } catch (NumberFormatException invalid) {
            throw Numeric.notConvertible(value, "[long]");
        }
    }

    /// `[math]::PI`; empty for what is asked of the fabric.
    public static Object constant(String type, String name, Span at) {
        String of = NetTypes.plain(type);
        return switch (of + "." + name.toLowerCase(Locale.ROOT)) {
            case "math.pi" -> Math.PI;
            case "math.e" -> Math.E;
            case "int32.maxvalue" -> (long) Integer.MAX_VALUE;
            case "int32.minvalue" -> (long) Integer.MIN_VALUE;
            case "uint32.maxvalue" -> 0xFFFF_FFFFL;
            case "int16.maxvalue" -> (long) Short.MAX_VALUE;
            case "byte.maxvalue" -> 0xFFL;
            case "int64.maxvalue" -> Long.MAX_VALUE;
            case "int64.minvalue" -> Long.MIN_VALUE;
            case "double.maxvalue" -> Double.MAX_VALUE;
            case "double.nan" -> Double.NaN;
            case "environment.username" -> "Administrator";
            case "environment.is64bitprocess", "environment.is64bitoperatingsystem" -> true;
            case "pscredential.empty" -> new NetObjects.Credential("", new NetObjects.SecureString(""));
            case "net.servicepointmanager.securityprotocol", "net.securityprotocoltype.tls12" ->
                new EnumValue(TLS, "Tls12", 3072L);
            case "net.securityprotocoltype.tls13" -> new EnumValue(TLS, "Tls13", 12288L);
            case "net.securityprotocoltype.tls11" -> new EnumValue(TLS, "Tls11", 768L);
            case "net.securityprotocoltype.tls" -> new EnumValue(TLS, "Tls", 192L);
            case "string.empty" -> "";
            case "environment.newline" -> "\r\n";
            case "timespan.zero" -> Duration.ZERO;
            default -> {
                if (of.endsWith("splitoptions")
                        || of.equals("regexoptions")
                        || of.equals("midpointrounding")
                        || of.endsWith("stringcomparison")
                        || of.endsWith("color")
                        || of.equals("actionpreference")
                        || of.endsWith("testpathtype")
                        || of.endsWith("windowsbuiltinrole")
                        || of.endsWith("specialfolder")) {
                    yield name;
                }
                yield NetLibrary.constant(of + "." + name.toLowerCase(Locale.ROOT))
                        .or(() -> EnumValue.find(type.replace("[", "").replace("]", ""), name))
                        .orElseThrow(() -> Faults.notModelled("[" + type + "]::" + name, at));
            }
        };
    }

    /// `[System.Collections.ArrayList]::new()`, and `New-Object` of the same.
    public static Object made(String type, List<@Nullable Object> given, Span at) {
        String of = NetTypes.plain(type);
        Object first = given.isEmpty() ? null : given.getFirst();
        Growing collection = Growing.of(of, items(first));
        if (collection != null) {
            return collection;
        }
        return switch (of) {
            case "hashtable" -> new ScriptTable(Map.of());
            case "ordereddictionary" -> new OrderedTable(Map.of());
            case "stringbuilder" -> new NetObjects.TextBuilder(first instanceof String text ? text : "");
            case "string" -> {
                if (given.size() != 2 && !(first instanceof Collection<?>)) {
                    throw Overloads.unsupported("new", given, at);
                }
                yield given.size() == 2
                        ? Cells.text(new Operation().of(Cells.text(first), "*", given.get(1)))
                        : Operation.joined(first, "");
            }
            case "principal.windowsprincipal" -> FixedObject.principal();
            case "stopwatch" -> new NetObjects.Stopwatch(false);
            case "regex" -> NetObjects.Regex.of(first, given.size() > 1 ? given.get(1) : null, at);
            case "version" -> Version.of(Operation.joined(given, "."));
            case "pscredential" -> {
                if (given.size() != 2 || !(given.get(1) instanceof NetObjects.SecureString password)) {
                    throw Faults.operator("MethodException", "A PSCredential needs a user name and a SecureString.");
                }
                yield new NetObjects.Credential(Cells.text(first), password);
            }
            case String array
            when array.endsWith("[]") -> {
                Object empty = array.matches("(u?int|long|double|byte|bool).*")
                        ? Numeric.cast(array.substring(0, array.length() - 2), null)
                        : null;
                yield Objects.list(
                        Collections.nCopies(Budget.length(Math.max(0, (long) Numeric.number(first))), empty));
            }
            case String exception
            when exception.endsWith("exception") ->
                Row.of(Kind.ERROR_RECORD)
                        .with("Message", Cells.text(first))
                        .with(
                                "Type",
                                type.substring(type.lastIndexOf('.') + 1)
                                        .replace("[", "")
                                        .replace("]", ""))
                        .with("InnerException", given.size() > 1 ? given.get(1) : null)
                        .known(Cells.text(first));
            case "pscustomobject", "object" -> Row.of(Kind.SELECTED);
            case "datetime" -> Times.callStatic("new", given, at);
            case "timespan" -> {
                if (given.size() == 1) {
                    yield Times.toSpan(given.getFirst());
                }
                double seconds = 0;
                int[] units = given.size() > 3 ? new int[] {86_400, 3_600, 60, 1} : new int[] {3_600, 60, 1};
                for (int i = 0; i < Math.min(units.length, given.size()); i++) {
                    seconds += Numeric.number(given.get(i)) * units[i];
                }
                yield span(seconds, 1);
            }
            default -> {
                if (of.startsWith("dictionary[")) {
                    yield new GenericDictionary();
                }
                throw Faults.notModelled("An object of type '" + type + "'", at);
            }
        };
    }

    /// A number says for how many there is to be room, which nobody sees.
    private static List<@Nullable Object> items(@Nullable Object first) {
        return first instanceof Number ? List.of() : Objects.list(first);
    }

    private static Duration span(@Nullable Object much, int seconds) {
        return Times.ofSeconds(Numeric.number(much) * seconds);
    }
}
