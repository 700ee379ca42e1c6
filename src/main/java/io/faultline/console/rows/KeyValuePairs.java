package io.faultline.console.rows;

/// Marks a generic dictionary. Its entries are displayed as `Key` and `Value`, not as `Name` and `Value`.
public interface KeyValuePairs {}
