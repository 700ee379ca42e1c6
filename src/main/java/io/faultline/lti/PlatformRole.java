package io.faultline.lti;

import java.util.List;
import java.util.regex.Pattern;

/// A person's role in a course of a platform. Roles in the institution or the system do not count.
enum PlatformRole {
    INSTRUCTOR,
    ASSISTANT,
    LEARNER,
    OTHER;

    private static final Pattern COURSE_ROLE_PREFIX =
            Pattern.compile("^(http://purl\\.imsglobal\\.org/vocab/lis/v2/membership[#/]|urn:lti:role:ims/lis/)");

    /// Maps full URIs and short names. A teaching assistant also has the role Instructor, so the sub-role decides.
    static PlatformRole of(List<String> roles) {
        List<String> names = roles.stream()
                .map(role -> COURSE_ROLE_PREFIX
                        .matcher(role.strip())
                        .replaceFirst("")
                        .replace('/', '#'))
                .toList();
        if (names.stream().anyMatch(name -> name.matches("(Instructor#)?TeachingAssistant.*|Instructor#Grader"))) {
            return ASSISTANT;
        }
        if (names.stream().anyMatch(name -> name.matches("Instructor(#.*)?"))) {
            return INSTRUCTOR;
        }
        return names.stream().anyMatch(name -> name.matches("Learner(#.*)?")) ? LEARNER : OTHER;
    }
}
