package io.faultline.planning.result.comparison;

/// Today, or one design.
public interface ComparisonColumn {
    String name();

    ComparisonCell cell(ComparisonRow row);
}
