package io.faultline.console.values;

import io.faultline.console.rows.Cells;
import io.faultline.console.syntax.Span;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An IPv4 address in dotted notation, as `[ipaddress]` converts it.
record IpAddress(List<Long> octets) implements NetObject {
    private static final Pattern DOTTED = Pattern.compile("(0|[1-9]\\d{0,8})(\\.(0|[1-9]\\d{0,8})){3}");

    static IpAddress of(Object value) {
        String text = Texts.scanned(Cells.text(value));
        if (DOTTED.matcher(text).matches()) {
            List<Long> octets =
                    Arrays.stream(text.split("\\.", -1)).map(Long::valueOf).toList();
            if (Collections.max(octets) <= 255) {
                return new IpAddress(octets);
            }
        } else if (text.contains(":") || text.matches("\\d[\\da-fA-FxX.]*+")) {
            throw Faults.notModelled("An IP address that is not four decimal numbers", new Span("", 0, 0));
        }
        throw Numeric.notConvertible(value, "[ipaddress]");
    }

    @Override
    public String typeName() {
        return "System.Net.IPAddress";
    }

    @Override
    public Object property(String name, Span at) {
        return switch (name) {
            case "ipaddresstostring" -> toString();
            case "addressfamily" -> "InterNetwork";
            case "address" -> octets.reversed().stream().reduce(0L, (high, low) -> high << 8 | low);
            default -> throw Faults.notModelled("The property '" + name + "' of an IP address", at);
        };
    }

    @Override
    public Object call(String method, List<@Nullable Object> arguments, Span at) {
        if (!method.equals("getaddressbytes")) {
            throw Overloads.unsupported(method, arguments, at);
        }
        return octets;
    }

    @Override
    public String toString() {
        return Cells.joined(octets, ".", Cells::text);
    }
}
