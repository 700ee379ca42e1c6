package io.faultline.coordination;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;

/// Whether this server shares its database with others, and how it is known to them.
///
/// @param shared true on PostgreSQL, even if no other server is running at the moment
/// @param serverId unique to this start of this server
/// @param lease how long a server may be silent before its work counts as abandoned; whole seconds
public record Deployment(boolean shared, String serverId, Duration lease) {
    public static final Duration DEFAULT_LEASE = Duration.ofSeconds(10);
    public static final Duration MIN_LEASE = Duration.ofSeconds(3);
    public static final Duration MAX_LEASE = Duration.ofMinutes(5);

    /// The only server of an H2 database.
    public static final Deployment SINGLE = new Deployment(false, "single", DEFAULT_LEASE);

    /// Returns a server with a new ID on a shared database.
    public static Deployment shared(Duration lease) {
        return new Deployment(true, HexFormat.of().toHexDigits(new SecureRandom().nextLong()), lease);
    }
}
