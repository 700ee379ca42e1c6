package io.faultline.advisor.facts;

/// The first full copy over a link, with the bandwidth that ongoing writes leave.
///
/// Present for each link that VM or new volume replication crosses.
public record InitialReplication(
        @Figure("Link") String name,
        @Figure(value = "Data to copy", optional = true) long dataBytes,
        @Figure(value = "Copy time", optional = true) long copySeconds,
        @Figure("All figures specified") boolean complete,
        @Figure("Time permitted") long windowSeconds,
        @Figure("Seeded or finished") boolean seeded,
        @Figure("To Azure") boolean azure)
        implements DesignFact {}
