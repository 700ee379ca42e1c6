package io.faultline.console;

import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.RealCmdlet;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.RefusalParts;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Why a line was not carried out, in the manner of PowerShell.
///
/// @param kind    who says no: it decides how the screen shows it
/// @param code    the cluster's error code, PowerShell's error id, or the ledger's id of what is not modelled
/// @param reason  one stable word for programs
/// @param text    what a person reads first
/// @param maybe   what may have been meant, as a complete sentence; empty when nothing comes to mind
/// @param where   the part of the line that it is about
/// @param name    what was looked for and not found; empty when it is about something else
/// @param figures what can be told all the same, by name, for programs
/// @param givenCategory the category that a script gave to `Write-Error`; otherwise empty
/// @param parts of the text, if Windows reports only some of it
public record ShellError(
        Kind kind,
        String code,
        String reason,
        String text,
        String maybe,
        Where where,
        String name,
        SortedMap<String, Number> figures,
        String givenCategory,
        RefusalParts parts) {
    private static final int LONGEST_TEXT = 4_000;
    private static final int LONGEST_QUOTE = 1_000;

    public ShellError {
        figures = Collections.unmodifiableSortedMap(new TreeMap<>(figures));
        if (!reason.equals("ScriptThrew") && !code.equals("WriteErrorException")) { // a script reads its own in full
            text = abbreviate(text, LONGEST_TEXT);
        }
        maybe = abbreviate(maybe, LONGEST_TEXT);
        if (kind != Kind.SCRIPT) { // script errors come one at a time, and the budget reports its own with them
            Budget.work(Budget.STEP);
            Budget.track(text);
            Budget.track(maybe);
        }
    }

    public ShellError(Kind kind, String code, String reason, String text, String maybe, Where where, String name) {
        this(kind, code, reason, text, maybe, where, name, new TreeMap<>(), "", RefusalParts.NONE);
    }

    public ShellError(Kind kind, String code, String reason, String text, String maybe, Where where) {
        this(kind, code, reason, text, maybe, where, "");
    }

    /// Returns the error that reports a refusal.
    public static ShellError of(Kind kind, Refusal refusal, String maybe, Where where) {
        return new ShellError(
                kind,
                refusal.code(),
                refusal.reason(),
                refusal.text(),
                maybe,
                where,
                "",
                refusal.figures(),
                "",
                refusal.parts());
    }

    public Refusal refusal() {
        return new Refusal(code, reason, text, figures, parts);
    }

    /// Returns the part of the line that the error is about, shortened for a message.
    public String quote() {
        return abbreviate(where.part().isEmpty() ? where.line() : where.part(), LONGEST_QUOTE);
    }

    /// Of a long script, shows only the text around the start of the error.
    private String picture() {
        String line = where.line();
        if (line.length() <= LONGEST_QUOTE) {
            return where.picture();
        }
        int lineStart = line.lastIndexOf('\n', where.from() - 1) + 1;
        int lineEnd = line.indexOf('\n', where.from());
        int start = Math.max(lineStart, where.from() - LONGEST_QUOTE / 20);
        int end = Math.min(lineEnd < 0 ? line.length() : lineEnd, start + LONGEST_QUOTE / 5);
        String before = start > lineStart ? "... " : "";
        long row = 1 + line.chars().limit(lineStart).filter(c -> c == '\n').count();
        return "At line:" + row + " char:" + (where.from() - lineStart + 1) + "\n+ " + before
                + line.substring(start, end) + (end == lineEnd || end == line.length() ? "" : " ...") + "\n+ "
                + " ".repeat(before.length() + where.from() - start)
                + "~".repeat(Math.max(1, Math.min(where.to(), end) - where.from()));
    }

    /// Replaces the middle of a long text, because a message usually quotes a value between its own words.
    private static String abbreviate(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        int head = text.offsetByCodePoints(0, longest / 4);
        return text.substring(0, head) + " ... " + text.substring(text.offsetByCodePoints(text.length(), -longest / 5));
    }

    /// Who says no.
    public enum Kind {
        /// The cluster or a host, in its own words.
        CLUSTER,
        /// The same, for how things stand at the moment: the line itself is right.
        STATE,
        /// A real cmdlet or parameter that is not modelled here.
        NOT_MODELLED,
        /// The line cannot be read.
        SYNTAX,
        /// No such cmdlet.
        COMMAND,
        /// A parameter is missing, unknown or has a wrong value.
        PARAMETER,
        /// A script ended itself, or went beyond what one may do.
        SCRIPT
    }

    /// The full report as the console prints it: text, position with a wavy line, category and id.
    public String report() {
        return headline() + "\n" + details() + (maybe.isEmpty() ? "" : "\n" + maybe);
    }

    /// Whether it reports that the script was stopped, as by Ctrl+C.
    public boolean isStopped() {
        return reason.equals(Budget.STOPPED);
    }

    /// Who says what.
    public String headline() {
        return where.cmdlet().isEmpty() ? text : abbreviate(where.cmdlet(), LONGEST_QUOTE) + " : " + text;
    }

    /// Where in the line it is, of which category, and its id.
    public String details() {
        return String.join(
                "\n",
                picture(),
                "    + CategoryInfo          : " + category(),
                "    + FullyQualifiedErrorId : " + id());
    }

    /// `InvalidArgument: (:) [Get-VM], VirtualizationException`
    public String category() {
        String target = kind == Kind.COMMAND
                ? abbreviate(where.part(), LONGEST_QUOTE) + ":String"
                : isRemote() ? abbreviate(name, LONGEST_TEXT) + ":String" : ":";
        return word() + ": (" + target + ") [" + thrower() + "], " + exception();
    }

    /// PowerShell's word for its sort.
    public String word() {
        if (!givenCategory.isEmpty()) {
            return givenCategory;
        }
        return switch (kind) {
            case CLUSTER, STATE ->
                isRemote()
                        ? code.startsWith("Ping") ? "ResourceUnavailable" : "OpenError"
                        : where.cmdlet().contains("Cluster") ? "NotSpecified" : "InvalidArgument";
            case NOT_MODELLED -> "NotImplemented";
            case SCRIPT -> code.equals("WriteErrorException") ? "NotSpecified" : "OperationStopped";
            case SYNTAX -> "ParserError";
            case COMMAND -> "ObjectNotFound";
            case PARAMETER -> "InvalidArgument";
        };
    }

    /// `InvalidParameter,Get-VM`
    public String id() {
        return reason.equals("ScriptThrew") ? text : thrower().isEmpty() ? reason : reason + "," + thrower();
    }

    /// Another computer did not answer, and the code is .NET's name for that.
    private boolean isRemote() {
        return code.equals("PingException") || code.equals("PSRemotingTransportException");
    }

    private String thrower() {
        return kind == Kind.SCRIPT || kind == Kind.SYNTAX || kind == Kind.COMMAND ? "" : where.cmdlet();
    }

    /// .NET's name of what was thrown, without its namespace.
    public String exception() {
        return switch (kind) {
            case CLUSTER, STATE -> isRemote() ? code : moduleException();
            case NOT_MODELLED -> "NotModelledException";
            case SCRIPT -> code.endsWith("Exception") ? code : "RuntimeException";
            case SYNTAX -> "ParentContainsErrorRecordException";
            case COMMAND -> "CommandNotFoundException";
            case PARAMETER -> "ParameterBindingException";
        };
    }

    private String moduleException() {
        if (where.cmdlet().contains("Cluster")) {
            return "ClusterCmdletException";
        }
        return switch (RealCmdlet.find(where.cmdlet()).map(RealCmdlet::module).orElse("")) {
            case "Storage", "SmbShare", "NetSecurity", "NetAdapter", "iSCSI" ->
                code.startsWith("CmdletizationQuery") ? "CimJobException" : "CimException";
            default -> "VirtualizationException";
        };
    }

    @Override
    public String toString() {
        return maybe.isEmpty() ? text : text + "\n" + maybe;
    }
}
