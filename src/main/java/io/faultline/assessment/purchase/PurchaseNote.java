package io.faultline.assessment.purchase;

/// What a purchase list expects of the owned equipment, or what a quote adds.
///
/// @param summary the same in one short line
public record PurchaseNote(String summary, String text) {}
