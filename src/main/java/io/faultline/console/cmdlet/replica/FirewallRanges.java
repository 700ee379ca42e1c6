package io.faultline.console.cmdlet.replica;

import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/// The notations of Windows Firewall for ports and IPv4 addresses. Invalid text matches nothing.
@NullMarked
final class FirewallRanges {
    private static final long INVALID = -1;

    private FirewallRanges() {}

    static boolean hasPort(String range, int port) {
        return contains(range, port, FirewallRanges::number);
    }

    static boolean hasAddress(String range, String address) {
        String[] parts = range.split("/", 2);
        if (parts.length == 1) {
            return contains(range, address(address), FirewallRanges::address);
        }
        long prefix = number(parts[1]);
        long mask = prefix >= 0 && prefix <= Integer.SIZE ? 0xFFFF_FFFFL << (Integer.SIZE - prefix) : address(parts[1]);
        long subnet = address(parts[0]);
        return mask != INVALID && subnet != INVALID && (subnet & mask) == (address(address) & mask);
    }

    private static boolean contains(String range, long value, ToLongFunction<String> parser) {
        String[] ends = range.split("-", 2);
        long first = parser.applyAsLong(ends[0]);
        return range.equalsIgnoreCase("Any")
                || (first != INVALID && first <= value && value <= parser.applyAsLong(ends[ends.length - 1]));
    }

    private static long number(String text) {
        return text.matches("\\d{1,5}") ? Long.parseLong(text) : INVALID;
    }

    private static long address(String text) {
        String[] octets = text.split("\\.", 5);
        long address = 0;
        for (String octet : octets) {
            long value = number(octet);
            if (octets.length != 4 || value == INVALID || value > 0xFF) {
                return INVALID;
            }
            address = (address << Byte.SIZE) | value;
        }
        return address;
    }
}
