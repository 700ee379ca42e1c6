package io.faultline.authoring;

/// Where a new question goes, and what else changes in its lab.
///
/// @param keepTotal  whether its points are taken from the other checks
/// @param removeExam whether the lab stops offering the exam mode, in which lint limits fixed answers (L046)
public record QuestionPlacement(String step, boolean keepTotal, boolean removeExam) {}
