package io.faultline.course.exams;

import io.faultline.course.classes.ClassId;
import java.util.function.Supplier;

/// Limits how many learners join or sign in at once, and lets a class with an exam go first. Hashing a recovery
/// phrase takes a core, and while joining also a database connection, for about a tenth of a second.
public interface SignInQueue {
    /// Runs the sign-in when it is its turn, or throws the refusal of the work gate.
    <T> T run(ClassId into, boolean newAccount, Supplier<T> signIn);
}
