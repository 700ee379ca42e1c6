package io.faultline.console.cmdlet.log;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.eventlog.ErrorCodes;
import io.faultline.eventlog.ErrorCodes.ErrorCode;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// `certutil -error` and `net helpmsg`, which explain an error code. Other uses of these programs are not supported.
@NullMarked
public final class ErrorLookupCmdlets {
    private static final String ARGUMENTS = "args";

    private ErrorLookupCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "certutil",
                        Module.WINDOWS,
                        "Displays the name and message of an error code. Only -error is supported in this simulator.",
                        "certutil -error 0x80070005",
                        (Body.Query) ErrorLookupCmdlets::certutil,
                        Parameter.flag("error", "Looks up an error code."),
                        arguments("Specifies the error code, in hexadecimal or decimal notation.")),
                Cmdlet.of(
                        "net",
                        Module.WINDOWS,
                        "Displays the message of a Win32 error code (net helpmsg), or starts the Cluster service (net start ClusSvc).",
                        "net helpmsg 5",
                        (Body.Query) ErrorLookupCmdlets::net,
                        arguments("Specifies helpmsg, followed by the error code in decimal notation.")));
    }

    private static Parameter arguments(String description) {
        return Parameter.expression(ARGUMENTS, description).at(0).list();
    }

    private static Listing certutil(Call call) {
        String typed = call.has("error") ? String.join(" ", words(call)) : argumentOf(call, "/error", "-error");
        int code = parse(call, typed, "0[xX]\\p{XDigit}{1,8}|-?\\d{1,10}", "Specify one hexadecimal or decimal code.");
        ErrorCode found = find(call, code, typed);
        String number = found.isWin32() ? "WIN32: " + found.win32Code() : Integer.toString(code);
        return lines(
                "0x" + Integer.toHexString(code) + " (" + number + " " + found.name() + ") -- "
                        + Integer.toUnsignedString(code) + " (" + code + ")",
                "Error message text: " + found.message(),
                "CertUtil: -error command completed successfully.");
    }

    private static Listing net(Call call) {
        String typed = argumentOf(call, "helpmsg", "helpmsg and net start ClusSvc");
        int code =
                parse(call, typed, "\\d{1,5}", "Specify a decimal code. For a hexadecimal one, run certutil -error.");
        return lines("", find(call, code, typed).message(), "");
    }

    /// Returns what follows the verb, which must be the first argument.
    private static String argumentOf(Call call, String verb, String usage) {
        List<String> words = words(call);
        if (words.isEmpty() || !words.getFirst().equalsIgnoreCase(verb)) {
            String program = call.cmdlet().name();
            throw call.notSupported(
                    "The Windows program " + program + ", except for " + program + " " + usage + ",", "");
        }
        return String.join(" ", words.subList(1, words.size()));
    }

    private static List<String> words(Call call) {
        return Objects.list(call.value(ARGUMENTS)).stream().map(Cells::text).toList();
    }

    private static int parse(Call call, String typed, String pattern, String advice) {
        if (typed.matches(pattern)) {
            boolean hex = typed.regionMatches(true, 0, "0x", 0, 2);
            long code = hex ? Long.parseLong(typed.substring(2), 16) : Long.parseLong(typed);
            if (code >= Integer.MIN_VALUE && code <= 0xFFFFFFFFL) {
                return (int) code;
            }
        }
        throw call.fails(
                ShellError.Kind.PARAMETER,
                "InvalidErrorCode",
                "InvalidErrorCode",
                "'" + typed + "' is not a valid error code for this command.",
                advice);
    }

    private static ErrorCode find(Call call, int code, String typed) {
        return ErrorCodes.find(code)
                .orElseThrow(() -> call.notSupported(
                        "Looking up the error code " + typed, "See System Error Codes on Microsoft Learn."));
    }

    private static Listing lines(String... lines) {
        return Listing.of(Stream.of(lines).map(Objects::row).toList());
    }
}
