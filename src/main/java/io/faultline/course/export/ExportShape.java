package io.faultline.course.export;

/// Whose gradebook a file is for, or a spreadsheet. Moodle finds people by the one column that its user maps, so
/// that has to be said.
public enum ExportShape {
    WORKBOOK("Excel workbook (xlsx)"),
    MOODLE_BY_EMAIL("Moodle, by email address"),
    MOODLE_BY_ID_NUMBER("Moodle, by ID number"),
    MOODLE_BY_USERNAME("Moodle, by username"),
    CANVAS("Canvas"),
    SPREADSHEET("A spreadsheet (CSV)");

    private final String words;

    ExportShape(String words) {
        this.words = words;
    }

    public String words() {
        return words;
    }
}
