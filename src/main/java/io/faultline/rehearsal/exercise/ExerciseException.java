package io.faultline.rehearsal.exercise;

/// Reports why a recording or selection cannot become an exercise. The message is for the instructor, and
/// says what to do.
public final class ExerciseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ExerciseException(String message) {
        super(message);
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new ExerciseException(message);
        }
    }
}
