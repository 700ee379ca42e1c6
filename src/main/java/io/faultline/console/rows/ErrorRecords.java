package io.faultline.console.rows;

import io.faultline.console.ShellError;
import java.util.Map;
import java.util.Set;

/// What `catch` is told, and `$Error` remembers.
public final class ErrorRecords {
    /// What every mistake of a script is an instance of.
    private static final Set<String> ANY = Set.of("exception", "systemexception", "runtimeexception");

    /// The base classes that scripts catch in place of a derived one.
    private static final Map<String, String> BASES = Map.of(
            "ArgumentNullException", "ArgumentException",
            "ArgumentOutOfRangeException", "ArgumentException",
            "FileNotFoundException", "IOException",
            "DirectoryNotFoundException", "IOException",
            "DivideByZeroException", "ArithmeticException");

    private ErrorRecords() {}

    /// Returns whether an exception belongs to the namespace `System`.
    public static boolean isSystem(String exception) {
        return exception.matches(
                "(Argument.*|DivideByZero|NotSupported|NotImplemented|InvalidOperation|Format|Timeout|Application|UnauthorizedAccess|)Exception");
    }

    public static Row of(ShellError error) {
        String text = error.text();
        Row category = Row.of(Kind.ERROR_RECORD)
                .with("Category", error.word())
                .with("Activity", error.where().cmdlet())
                .with("Reason", error.exception())
                .with("TargetName", error.name())
                .known(error.category());
        Row invocation = Row.of(Kind.ERROR_RECORD)
                .with("MyCommand", error.where().cmdlet())
                .with("Line", error.where().line())
                .with(
                        "ScriptLineNumber",
                        1
                                + error.where()
                                        .line()
                                        .chars()
                                        .limit(error.where().from())
                                        .filter(c -> c == '\n')
                                        .count())
                .with("OffsetInLine", error.where().from() + 1)
                .with("PositionMessage", error.where().picture())
                .known("System.Management.Automation.InvocationInfo");
        return Row.of(Kind.ERROR_RECORD)
                .with(
                        "Exception",
                        Row.of(Kind.ERROR_RECORD)
                                .with("Message", text)
                                .with("HResult", error.code())
                                .with("Type", error.exception())
                                .known(text))
                .with("TargetObject", error.name().isEmpty() ? null : error.name())
                .with("CategoryInfo", category)
                .with(
                        "FullyQualifiedErrorId",
                        (error.id().startsWith("WriteErrorException") ? "Microsoft.PowerShell.Commands." : "")
                                + error.id())
                .with("InvocationInfo", invocation)
                .known(text);
    }

    /// Whether `catch [type]` takes it.
    public static boolean isOf(ShellError error, String type) {
        return isOf(error.exception(), type);
    }

    /// Returns whether an exception, named without its namespace, is of the given type.
    public static boolean isOf(String exception, String type) {
        String name = type.substring(type.lastIndexOf('.') + 1).replaceAll("[\\[\\]]", "");
        return name.equalsIgnoreCase(exception)
                || name.equalsIgnoreCase(BASES.get(exception))
                || ANY.stream().anyMatch(name::equalsIgnoreCase);
    }
}
