package io.faultline.console.interpreter;

import io.faultline.console.Moment;
import io.faultline.console.cmdlet.ScriptFiles;
import io.faultline.console.cmdlet.pipe.ContentCmdlets;
import io.faultline.console.rows.DateTime;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Version;
import io.faultline.console.values.FixedObject;
import io.faultline.console.values.NetTypes;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Directory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What PowerShell knows of itself and of the computer that it runs on.
final class Surroundings {
    /// The file that a pasted script takes itself to be.
    private static final String SCRIPT = ScriptFiles.HOME + "\\Script.ps1";

    private Surroundings() {}

    /// Returns the domain of the current computer in upper case; empty in a workgroup.
    private static Optional<String> dnsDomain(Moment moment) {
        Directory directory = moment.state().directory();
        HostId here = directory.session().here();
        return Optional.of(here == null ? Directory.DOMAIN : directory.domainOf(here))
                .filter(domain -> !domain.equalsIgnoreCase(Directory.WORKGROUP))
                .map(domain -> domain.toUpperCase(Locale.ROOT));
    }

    /// A variable that is there without being set; null for any other.
    static @Nullable Object variable(Moment moment, String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "env:computername" -> computer(moment);
            case "env:userdnsdomain" -> dnsDomain(moment).orElse(null);
            case "env:userdomain" ->
                dnsDomain(moment).map(domain -> domain.split("\\.", 2)[0]).orElseGet(() -> computer(moment));
            case "env:username" -> "Administrator";
            case "env:windir", "env:systemroot" -> "C:\\Windows";
            case "env:systemdrive" -> "C:";
            case "env:programfiles" -> "C:\\Program Files";
            case "env:processor_architecture" -> "AMD64";
            case "env:temp", "env:tmp" -> ScriptFiles.TEMP;
            case "env:userprofile", "home", "psscriptroot" -> ScriptFiles.HOME;
            case "env:programdata" -> "C:\\ProgramData";
            case "pscommandpath" -> SCRIPT;
            case "pscmdlet" -> new PsCmdlet("Script.ps1", "");
            case "pid" -> 4096L;
            case "pshome" -> "C:\\Windows\\System32\\WindowsPowerShell\\v1.0";
            case "psculture", "psuiculture" -> "en-US";
            case "progresspreference" -> "Continue";
            case "pwd" -> ContentCmdlets.location(Evaluator.current().variables(), moment.state());
            case "host" -> host();
            case "myinvocation" ->
                new FixedObject(
                        "System.Management.Automation.InvocationInfo",
                        Map.of(
                                "invocationname",
                                SCRIPT,
                                "scriptname",
                                "",
                                "boundparameters",
                                Evaluator.current().variables().get("PSBoundParameters") instanceof Object bound
                                        ? bound
                                        : new LinkedHashMap<>(),
                                "mycommand",
                                new FixedObject(
                                        "System.Management.Automation.ExternalScriptInfo",
                                        "Script.ps1",
                                        Map.of(
                                                "name",
                                                "Script.ps1",
                                                "path",
                                                SCRIPT,
                                                "definition",
                                                SCRIPT,
                                                "source",
                                                SCRIPT),
                                        Map.of())));
            case "env:os" -> "Windows_NT";
            case "psversiontable" -> version();
            case "erroractionpreference", "warningpreference" -> "Continue";
            case "verbosepreference", "debugpreference", "informationpreference" -> "SilentlyContinue";
            case "formatenumerationlimit" -> EvaluatorContext.DEFAULT_ENUMERATION_LIMIT;
            case "confirmpreference" -> "High";
            default -> null;
        };
    }

    private static Map<Object, @Nullable Object> version() {
        Map<Object, @Nullable Object> table = new LinkedHashMap<>();
        table.put(
                "PSVersion",
                Row.of(Kind.SELECTED).with("Major", 5L).with("Minor", 1L).known("5.1"));
        table.put("PSEdition", "Desktop");
        return table;
    }

    /// Returns `$Host`. A script may set the title and colors of the window, which the console does not show.
    static FixedObject host() {
        Row window = Row.of(Kind.SELECTED)
                .with("WindowTitle", "Windows PowerShell")
                .with("ForegroundColor", "Gray")
                .with("BackgroundColor", "Black");
        window.addMethod("ReadKey", new ReadKey());
        return new FixedObject(
                "System.Management.Automation.Host.PSHost",
                Map.of(
                        "name",
                        "ConsoleHost",
                        "version",
                        Version.of("5.1"),
                        "ui",
                        new FixedObject(
                                "System.Management.Automation.Host.PSHostUserInterface",
                                Map.of("rawui", window, "supportsvirtualterminal", false))));
    }

    /// Stands for "Press any key to continue". Which key was pressed is not supported.
    private record ReadKey() implements Row.ScriptMethod {
        @Override
        public Object apply(Row window, List<@Nullable Object> arguments) {
            PromptCmdlets.pause();
            return new FixedObject("System.Management.Automation.Host.KeyInfo", Map.of());
        }

        @Override
        public void visitValues(Consumer<@Nullable Object> visitor) {}
    }

    private static String computer(Moment moment) {
        String fileServer = Evaluator.current().variables().fileServer();
        return fileServer != null
                ? fileServer
                : moment.state().directory().session().computer();
    }

    /// `[datetime]::Now`, `[Environment]::MachineName`
    static Optional<Object> constant(Moment moment, String type, String name) {
        if (NetTypes.isTime(type)) {
            DateTime now = DateTime.of(moment);
            return switch (name.toLowerCase(Locale.ROOT)) {
                case "now" -> Optional.of(now);
                case "utcnow" -> Optional.of(now.in(DateTime.Zone.UTC));
                case "today" -> Optional.of(now.at(now.local().toLocalDate().atStartOfDay()));
                case "minvalue" -> Optional.of(now.at(DateTime.EARLIEST));
                case "maxvalue" -> Optional.of(now.at(DateTime.LATEST));
                default -> Optional.empty();
            };
        }
        return name.equalsIgnoreCase("MachineName") ? Optional.of(computer(moment)) : Optional.empty();
    }
}
