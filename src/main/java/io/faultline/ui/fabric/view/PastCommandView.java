package io.faultline.ui.fabric.view;

/// A command or fault in the timeline's history list.
///
/// @param at            microseconds of virtual time
/// @param simulatorOnly whether it uses a command that Windows does not have
public record PastCommandView(long at, String text, boolean simulatorOnly) {}
