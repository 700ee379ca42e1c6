package io.faultline.console.interpreter;

import io.faultline.console.Moment;
import io.faultline.console.rows.DateTime;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Row;
import io.faultline.console.values.NetTypes;
import io.faultline.fabric.host.Directory;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What PowerShell knows of itself and of the computer that it runs on.
final class Surroundings {
    private Surroundings() {}

    /// A variable that is there without being set; null for any other.
    static @Nullable Object variable(Moment moment, String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "env:computername" -> computer(moment);
            case "env:userdnsdomain" -> Directory.DOMAIN.toUpperCase(Locale.ROOT);
            case "env:userdomain" -> Directory.DOMAIN.split("\\.")[0].toUpperCase(Locale.ROOT);
            case "env:username" -> "Administrator";
            case "env:windir", "env:systemroot" -> "C:\\Windows";
            case "env:systemdrive" -> "C:";
            case "env:programfiles" -> "C:\\Program Files";
            case "env:processor_architecture" -> "AMD64";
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

    private static String computer(Moment moment) {
        return moment.state().directory().session().computer();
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
