package io.faultline.authoring;

/// What refers to a lab, for the question before it is unpublished or deleted.
///
/// @param classes the classes to which it is published
/// @param attempts those of learners
public record LabUsage(int classes, int assignments, int attempts) {}
