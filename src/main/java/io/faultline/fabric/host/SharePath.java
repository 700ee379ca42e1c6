package io.faultline.fabric.host;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The server and share of a UNC path, in lowercase and without the default DNS suffix or subfolders.
@NullMarked
public record SharePath(String server, String share) {
    private static final Pattern UNC = Pattern.compile("\\\\\\\\([^\\\\]+)\\\\([^\\\\]+)(\\\\.*)?");
    private static final String SUFFIX = "." + Directory.DOMAIN;

    /// Returns empty if the text is not a UNC path with a share name.
    public static Optional<SharePath> parse(String path) {
        Matcher parts = UNC.matcher(path.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            return Optional.empty();
        }
        String server = parts.group(1);
        int end = server.length() - (server.endsWith(SUFFIX) ? SUFFIX.length() : 0);
        return Optional.of(new SharePath(server.substring(0, end), parts.group(2)));
    }
}
