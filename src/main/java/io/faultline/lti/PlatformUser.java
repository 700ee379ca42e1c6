package io.faultline.lti;

import io.faultline.account.person.ExternalIdentity;
import io.faultline.course.classes.Identity;
import tools.jackson.databind.JsonNode;

/// A person as a platform describes them. Only the subject identifies them; the rest is for display.
record PlatformUser(String subject, PlatformRole role, String name, String studentId, String email) {

    private static final int MAX_NAME_LENGTH = 200;
    private static final int MAX_STUDENT_ID_LENGTH = 100;
    private static final int MAX_EMAIL_LENGTH = 254;
    private static final int MAX_LABEL_LENGTH = 70;

    /// Reads the claims of an ID token or a member of a roster, which use the same names for name and email.
    /// A person without a name is labeled with their student ID, or else with the platform's user ID.
    static PlatformUser of(JsonNode person, JsonNode subject, JsonNode roles, JsonNode studentId) {
        String id = PlatformJson.text(subject);
        if (id.isBlank() || !PlatformJson.isStorable(id, ExternalIdentity.MAX_SUBJECT_LENGTH)) {
            throw new LtiException("The platform sent a user without a valid ID. Anonymous access is not supported.");
        }
        String name = PlatformJson.text(person.path("name"));
        if (name.isBlank()) {
            name = PlatformJson.text(person.path("given_name")) + " " + PlatformJson.text(person.path("family_name"));
        }
        if (name.isBlank()) {
            String number = PlatformJson.text(studentId);
            name = "Unnamed (" + PlatformJson.shorten(number.isBlank() ? "user " + id : number, MAX_LABEL_LENGTH) + ")";
        }
        return new PlatformUser(
                id,
                PlatformRole.of(PlatformJson.texts(roles)),
                PlatformJson.shorten(name, MAX_NAME_LENGTH),
                PlatformJson.shorten(PlatformJson.text(studentId), MAX_STUDENT_ID_LENGTH),
                PlatformJson.shorten(PlatformJson.text(person.path("email")), MAX_EMAIL_LENGTH));
    }

    Identity details() {
        return new Identity(studentId, "", email, "", "");
    }
}
