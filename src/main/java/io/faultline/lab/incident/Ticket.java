package io.faultline.lab.incident;

/// What the learner is told about an incident, as plain text.
///
/// @param from the team that reports it
/// @param permitted what the learner may do to resolve it; may be empty
public record Ticket(int number, String title, String from, String text, String permitted) {}
