package io.faultline.oidc;

import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.JoinCode;
import java.util.List;
import java.util.Optional;

/// The accounts that a verified user can sign in to.
///
/// @param available the instructor account first, then the classes, the most recently joined first
/// @param notices sentences that explain why an account is missing
public record AccountChoices(List<Choice> available, List<String> notices) {

    /// One account.
    ///
    /// @param name the person's name in it
    /// @param courseClass empty for the instructor account
    public record Choice(String name, Optional<CourseClass> courseClass) {

        Optional<ClassId> classId() {
            return courseClass.map(CourseClass::id);
        }

        boolean hasCode(String typedCode) {
            return courseClass.isPresent() && courseClass.map(CourseClass::code).equals(JoinCode.read(typedCode));
        }
    }
}
