package io.faultline.lti;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.web.util.UriComponentsBuilder;

/// Checks and combines the URLs of a platform.
public final class PlatformUrls {

    static final int MAX_LENGTH = 1_000;

    private static final Pattern LOOPBACK =
            Pattern.compile("localhost|\\[::1]|127(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}");

    private PlatformUrls() {}

    /// Returns scheme, host and port of a URL; empty unless it is https, or http on a loopback address.
    public static Optional<String> originOf(String url) {
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
        if (uri.getScheme() == null || uri.getHost() == null || uri.getUserInfo() != null || uri.getPort() > 65_535) {
            return Optional.empty();
        }
        String scheme = uri.getScheme().toLowerCase(Locale.ROOT);
        String host = uri.getHost().toLowerCase(Locale.ROOT);
        boolean https = scheme.equals("https");
        if (!https && !(scheme.equals("http") && LOOPBACK.matcher(host).matches())) {
            return Optional.empty();
        }
        boolean defaultPort = uri.getPort() == -1 || uri.getPort() == (https ? 443 : 80);
        return Optional.of(scheme + "://" + host + (defaultPort ? "" : ":" + uri.getPort()));
    }

    /// Adds a segment to the path of a URL, and keeps its query.
    static String appendPath(String url, String segment) {
        return UriComponentsBuilder.fromUriString(url)
                .pathSegment(segment)
                .build()
                .toUriString();
    }

    /// Adds parameters to the query of a URL or path.
    public static String appendQuery(String url, Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", url + (url.contains("?") ? "&" : "?"), ""));
    }
}
