package io.faultline.course.export;

import io.faultline.course.classes.Member;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import java.util.List;

/// An exported file, with what the instructor should know before downloading it.
public final class GradeExport {

    private final String fileName;
    private final String contentType;
    private final byte[] content;
    private final List<Member> leftOut;
    private final List<Member> withoutCanvasIdentity;
    private final List<String> unreleased;
    private final long incomplete;

    GradeExport(String fileName, String contentType, byte[] content, GradeMatrix matrix, List<Member> leftOut) {
        this.fileName = fileName;
        this.contentType = contentType;
        this.content = content;
        this.leftOut = List.copyOf(leftOut);
        this.withoutCanvasIdentity = CanvasCsv.findUnidentified(matrix);
        this.unreleased = matrix.unreleased();
        this.incomplete = matrix.count(GradeCell.Status.TO_GRADE);
    }

    public String fileName() {
        return fileName;
    }

    public String contentType() {
        return contentType;
    }

    public byte[] content() {
        return content.clone();
    }

    /// Returns the learners who are omitted because the roster lacks the identifier that the format requires.
    public List<Member> leftOut() {
        return leftOut;
    }

    /// Returns the learners who have no identifier by which Canvas could find them.
    public List<Member> withoutCanvasIdentity() {
        return withoutCanvasIdentity;
    }

    /// Returns the headings of the exported assignments whose grades are not released.
    public List<String> unreleased() {
        return unreleased;
    }

    /// Returns the number of grades that can still rise because answers wait for grading.
    public long incomplete() {
        return incomplete;
    }
}
