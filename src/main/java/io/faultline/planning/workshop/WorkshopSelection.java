package io.faultline.planning.workshop;

/// What the facilitator has selected for everyone to look at.
///
/// @param design  the text of a design's key, or `recommended`; empty if none was selected
/// @param failure the key of a failure; empty if none was selected
public record WorkshopSelection(String design, String failure) {

    public static final int LONGEST_FAILURE = 250;
    public static final WorkshopSelection DEFAULT = new WorkshopSelection("", "");

    public WorkshopSelection withDesign(String key) {
        return new WorkshopSelection(key, failure);
    }

    public WorkshopSelection withFailure(String key) {
        return new WorkshopSelection(design, key);
    }
}
