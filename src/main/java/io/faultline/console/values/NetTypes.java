package io.faultline.console.values;

import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.DateTime;
import io.faultline.console.rows.EnumValue;
import io.faultline.console.rows.ErrorRecords;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Reference;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Version;
import io.faultline.console.syntax.Span;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// .NET's names for what values are, as `GetType()`, `-is` and `[int]` have them. No type stands behind them.
public final class NetTypes {
    private static final Pattern NAMESPACES = Pattern.compile(
            "(?i)^(system\\.)?(collections\\.(generic\\.|specialized\\.)?|management\\.automation\\.|text\\.(regularexpressions\\.)?|diagnostics\\.|security\\.)?");
    /// Short names that are not the end of the whole ones.
    private static final Map<String, String> WHOLE = new TreeMap<>();

    /// How PowerShell writes the commonest of them in a text.
    private static final Map<String, String> SHORT = Map.of(
            "System.Int32", "int",
            "System.Int64", "long",
            "System.Double", "double",
            "System.Boolean", "bool",
            "System.String", "string",
            "System.DateTime", "datetime",
            "System.TimeSpan", "timespan",
            "System.Collections.Hashtable", "hashtable",
            "System.Management.Automation.ScriptBlock", "scriptblock",
            "System.Array", "array");

    static {
        Arrays.stream(
                        "int Int32  long Int64  short Int16  float Single  bool Boolean  switch SwitchParameter  array Array"
                                .split("  "))
                .map(pair -> pair.split(" "))
                .forEach(pair -> WHOLE.put(pair[0], pair[1].toLowerCase(Locale.ROOT)));
        WHOLE.put("ciminstance", "microsoft.management.infrastructure.ciminstance");
        WHOLE.put("ordered", "ordereddictionary");
        WHOLE.put("psobject", "pscustomobject");
    }

    private NetTypes() {}

    /// `[int]` as a value.
    public static Row named(String type) {
        String plain = plain(type);
        return row(SHORT.entrySet().stream()
                .filter(known -> plain(known.getKey()).equals(plain))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(type));
    }

    /// @throws io.faultline.console.ShellFailure for an object whose name is not known here
    static Row of(@Nullable Object value, Span at) {
        String name = name(value);
        if (name.isEmpty()) {
            throw Faults.notModelled("Getting the type of this value", at);
        }
        return row(name);
    }

    private static Row row(String name) {
        return Row.of(Kind.TYPE)
                .with("IsPublic", true)
                .with("IsSerial", true)
                .with("Name", name.substring(name.lastIndexOf('.') + 1))
                .with("BaseType", name.endsWith("]") ? "System.Array" : "System.Object")
                .with("FullName", name)
                .known(SHORT.getOrDefault(name, name));
    }

    /// The whole name; empty where it is not known.
    public static String name(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Boolean _ -> "System.Boolean";
            case Double _ -> "System.Double";
            case Float _ -> "System.Single";
            case BigDecimal _ -> "System.Decimal";
            case Number n -> n.longValue() == n.intValue() ? "System.Int32" : "System.Int64";
            case String _ -> "System.String";
            case Duration _ -> "System.TimeSpan";
            case DateTime _ -> "System.DateTime";
            case Growing list -> list.typeName();
            case Character _ -> "System.Char";
            case Version _ -> "System.Version";
            case NetObject object -> object.typeName();
            case OrderedTable _ -> "System.Collections.Specialized.OrderedDictionary";
            case Collection<?> _ -> "System.Object[]";
            case Map<?, ?> _ -> "System.Collections.Hashtable";
            case ScriptBlock _ -> "System.Management.Automation.ScriptBlock";
            case Row row
            when row.kind() == Kind.ERROR_RECORD && row.values().get("Type") instanceof String thrown ->
                switch (thrown) {
                            case "VirtualizationException" -> "Microsoft.HyperV.PowerShell.";
                            case "CimException" -> "Microsoft.Management.Infrastructure.";
                            case "CimJobException" -> "Microsoft.PowerShell.Cmdletization.Cim.";
                            case "ClusterCmdletException" -> "Microsoft.FailoverClusters.PowerShell.";
                            case String name when ErrorRecords.isSystem(name) -> "System.";
                            case "IOException", "FileNotFoundException" -> "System.IO.";
                            default -> "System.Management.Automation.";
                        }
                        + thrown;
            case Row row when row.kind() == Kind.SELECTED -> "System.Management.Automation.PSCustomObject";
            case Row row when row.kind() == Kind.ERROR_RECORD -> "System.Management.Automation.ErrorRecord";
            case Row row -> row.kind().type().name();
            case Reference reference -> reference.kind().type().name();
            case EnumValue member -> member.type();
            default -> "";
        };
    }

    /// `-is`: by the whole name or the short one.
    static boolean is(@Nullable Object value, @Nullable Object type) {
        String wanted = plain(Cells.text(type));
        return switch (wanted) {
            case "object" -> value != null;
            case "ilist", "icollection", "ienumerable" -> value instanceof Collection<?>;
            case "array" -> value instanceof Collection<?> && !(value instanceof Growing);
            case String exception
            when exception.endsWith("exception") ->
                value instanceof Row row
                        && row.kind() == Kind.ERROR_RECORD
                        && row.values().get("Type") instanceof String thrown
                        && ErrorRecords.isOf(thrown, exception);
            case "idictionary" -> value instanceof Map<?, ?>;
            case "pscustomobject" -> value instanceof Row;
            case "enum" -> value instanceof EnumValue;
            case "valuetype" ->
                value instanceof Number
                        || value instanceof Boolean
                        || value instanceof EnumValue
                        || value instanceof DateTime
                        || value instanceof Duration;
            default -> wanted.equals(plain(name(value)));
        };
    }

    public static boolean isTime(String type) {
        return plain(type).equals("datetime");
    }

    /// The short name in small letters, whatever it was written as.
    public static String plain(String type) {
        Budget.work(10);
        Budget.read(type.length());
        String bare = type.startsWith("[") && type.endsWith("]") ? type.substring(1, type.length() - 1) : type;
        String name = NAMESPACES.matcher(bare).replaceFirst("").toLowerCase(Locale.ROOT);
        return WHOLE.getOrDefault(name, name);
    }
}
