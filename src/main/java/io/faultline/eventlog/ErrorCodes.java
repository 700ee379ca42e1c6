package io.faultline.eventlog;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The names and system messages of common Windows error codes.
@NullMarked
public final class ErrorCodes {
    private static final String FILE = "/io/faultline/eventlog/error-codes.txt";
    private static final int FACILITY_WIN32 = 0x80070000;
    private static final int CODE_MASK = 0xFFFF;
    private static final Map<Integer, ErrorCode> BY_HRESULT = load();

    public record ErrorCode(int hresult, String name, String message) {
        public boolean isWin32() {
            return (hresult & ~CODE_MASK) == FACILITY_WIN32;
        }

        public int win32Code() {
            return hresult & CODE_MASK;
        }
    }

    private ErrorCodes() {}

    /// Finds an HRESULT such as 0x80070005, or a Win32 error code such as 5.
    public static Optional<ErrorCode> find(int code) {
        return Optional.ofNullable(BY_HRESULT.get((code & ~CODE_MASK) == 0 ? FACILITY_WIN32 | code : code));
    }

    private static Map<Integer, ErrorCode> load() {
        try (InputStream in = Objects.requireNonNull(ErrorCodes.class.getResourceAsStream(FILE), FILE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 3))
                    .map(parts -> new ErrorCode(Integer.parseUnsignedInt(parts[0], 16), parts[1], parts[2]))
                    .collect(Collectors.toUnmodifiableMap(ErrorCode::hresult, code -> code));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
