package io.faultline.console.values;

import io.faultline.console.rows.Cells;
import io.faultline.console.syntax.Span;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An HTTP or HTTPS address, as `[uri]` converts it. Addresses that .NET would escape or shorten are not supported.
record WebAddress(String scheme, String host, long port, String path, String query) implements NetObject {
    private static final Pattern PLAIN =
            Pattern.compile("(?i)(https?)://([a-z][\\w.-]*+)(?::(\\d{1,5}))?(/[\\w./-]*+)?(\\?[\\w.=&-]*+)?");

    static WebAddress of(Object value) {
        String text = Texts.scanned(Cells.text(value));
        Matcher parts = PLAIN.matcher(text);
        if (!parts.matches() || text.contains("/.") || text.contains("..")) {
            throw Faults.notModelled("A URI other than a plain HTTP or HTTPS address", new Span("", 0, 0));
        }
        String scheme = parts.group(1).toLowerCase(Locale.ROOT);
        long port = parts.group(3) == null ? defaultPort(scheme) : Long.parseLong(parts.group(3));
        if (port > 0xFFFF) {
            throw Numeric.notConvertible(value, "[uri]");
        }
        return new WebAddress(
                scheme,
                parts.group(2).toLowerCase(Locale.ROOT),
                port,
                parts.group(4) == null ? "/" : parts.group(4),
                parts.group(5) == null ? "" : parts.group(5));
    }

    private static long defaultPort(String scheme) {
        return scheme.equals("https") ? 443 : 80;
    }

    private String authority() {
        return port == defaultPort(scheme) ? host : host + ":" + port;
    }

    @Override
    public String typeName() {
        return "System.Uri";
    }

    @Override
    public Object property(String name, Span at) {
        return switch (name) {
            case "scheme" -> scheme;
            case "host" -> host;
            case "port" -> port;
            case "authority" -> authority();
            case "absolutepath" -> path;
            case "query" -> query;
            case "pathandquery" -> path + query;
            case "absoluteuri" -> toString();
            default -> throw Faults.notModelled("The property '" + name + "' of a URI", at);
        };
    }

    @Override
    public Object call(String method, List<@Nullable Object> arguments, Span at) {
        throw Overloads.unsupported(method, arguments, at);
    }

    @Override
    public String toString() {
        return scheme + "://" + authority() + path + query;
    }
}
