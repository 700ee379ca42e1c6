package io.faultline.account;

import io.faultline.account.person.PersonId;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/// Recognizes a browser in which an account has signed in before, for the [SignInLimiter].
///
/// The cookie has one signed entry for each account, the latest first. It names no account and signs nobody in, so
/// it is kept after a sign-out. Its key is in the database, which makes it valid on every server.
final class KnownBrowsers {

    static final int MAX_ACCOUNTS = 20;

    private static final int SIGNATURE_DIGITS = 24;
    private static final Pattern ENTRY =
            Pattern.compile("([0-9a-f]{8})-([0-9]{1,18})-([0-9a-f]{" + SIGNATURE_DIGITS + "})");

    /// One account's entry in the cookie.
    ///
    /// @param id distinguishes the browsers of the account
    /// @param revocations how often the account's sessions had been ended when it signed in
    record Entry(String id, long revocations, String signature) {

        private boolean belongsTo(PersonId person, String key) {
            return MessageDigest.isEqual(
                    signature.getBytes(StandardCharsets.US_ASCII),
                    sign(key, person, id, revocations).getBytes(StandardCharsets.US_ASCII));
        }
    }

    private final RateLimitTable limits;
    private final RandomGenerator random;

    KnownBrowsers(RateLimitTable limits, RandomGenerator random) {
        this.limits = limits;
        this.random = random;
    }

    /// Adds the admitted account to the browser's cookie, or renews its entry.
    void add(Admission admission, HttpServletRequest request, HttpServletResponse response) {
        String key = limits.key();
        PersonId person = admission.person().id();
        String id = HexFormat.of().toHexDigits(random.nextInt());
        var added = new Entry(id, admission.revocations(), sign(key, person, id, admission.revocations()));
        Stream<Entry> others = read(request).stream().filter(entry -> !entry.belongsTo(person, key));
        String value = Stream.concat(Stream.of(added), others)
                .limit(MAX_ACCOUNTS)
                .map(entry -> entry.id() + "-" + entry.revocations() + "-" + entry.signature())
                .collect(Collectors.joining("."));
        ComputerCookie.KNOWN_BROWSER.write(value, request, response);
    }

    /// Returns the person's entry in the browser whose request this thread handles; empty outside a request.
    Optional<Entry> findInCurrentRequest(PersonId person) {
        List<Entry> entries = RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                ? read(current.getRequest())
                : List.of();
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        String key = limits.key();
        return entries.stream().filter(entry -> entry.belongsTo(person, key)).findFirst();
    }

    private static List<Entry> read(HttpServletRequest request) {
        return ENTRY.matcher(ComputerCookie.KNOWN_BROWSER.read(request).orElse(""))
                .results()
                .limit(MAX_ACCOUNTS)
                .map(match -> new Entry(match.group(1), Long.parseLong(match.group(2)), match.group(3)))
                .toList();
    }

    private static String sign(String key, PersonId person, String id, long revocations) {
        return RateLimitTable.hash(key, "cookie " + person.value() + "/" + id + "/" + revocations)
                .substring(0, SIGNATURE_DIGITS);
    }
}
