package io.faultline.lab.incident;

/// A cause as it is listed in a learner's progress.
///
/// @param lab the ID of a lab on the same subject
public record CauseSummary(String id, String title, IncidentTopic topic, String lab) {}
