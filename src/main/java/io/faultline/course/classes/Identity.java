package io.faultline.course.classes;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;

/// How other systems know a learner; each is empty where nothing is known.
///
/// @param studentId Moodle's "ID number", Canvas's "SIS User ID"
/// @param login     Moodle's "Username", Canvas's "SIS Login ID"
/// @param canvasId  Canvas's own number of a person, its "ID"
/// @param surname   from an imported roster, if it cannot be derived from the name
public record Identity(String studentId, String login, String email, String section, String canvasId, String surname) {

    public static final Identity NONE = new Identity("", "", "", "", "");

    public static final String STUDENT_ID_LABEL = "ID number";
    public static final String LOGIN_LABEL = "username";
    public static final String EMAIL_LABEL = "email";
    public static final String CANVAS_ID_LABEL = "Canvas ID";

    public Identity {
        // The stored undo record of a merge may lack it.
        surname = Objects.requireNonNullElse(surname, "");
    }

    public Identity(String studentId, String login, String email, String section, String canvasId) {
        this(studentId, login, email, section, canvasId, "");
    }

    /// The same, with all that a newer list knows; what that leaves empty stays.
    public Identity updatedBy(Identity newer) {
        return new Identity(
                newer.studentId.isEmpty() ? studentId : newer.studentId,
                newer.login.isEmpty() ? login : newer.login,
                newer.email.isEmpty() ? email : newer.email,
                newer.section.isEmpty() ? section : newer.section,
                newer.canvasId.isEmpty() ? canvasId : newer.canvasId,
                newer.surname.isEmpty() ? surname : newer.surname);
    }

    /// The same without what names somebody else.
    public Identity without(Identity other) {
        return new Identity(
                same(studentId, other.studentId) ? "" : studentId,
                same(login, other.login) ? "" : login,
                same(email, other.email) ? "" : email,
                section,
                same(canvasId, other.canvasId) ? "" : canvasId,
                surname);
    }

    /// Returns this identity with the values that were taken over from `source` set back to those of `before`.
    public Identity reverted(Identity source, Identity before) {
        return new Identity(
                studentId.equals(source.studentId) ? before.studentId : studentId,
                login.equals(source.login) ? before.login : login,
                email.equals(source.email) ? before.email : email,
                section.equals(source.section) ? before.section : section,
                canvasId.equals(source.canvasId) ? before.canvasId : canvasId,
                surname.equals(source.surname) ? before.surname : surname);
    }

    /// One of the ids is in both: they name the same person. A section names nobody.
    public boolean names(Identity other) {
        return same(studentId, other.studentId)
                || same(login, other.login)
                || same(email, other.email)
                || same(canvasId, other.canvasId);
    }

    /// One of the ids is known to both, and is another.
    public boolean contradicts(Identity other) {
        return differ(studentId, other.studentId)
                || differ(login, other.login)
                || differ(email, other.email)
                || differ(canvasId, other.canvasId);
    }

    /// The ids, each with its kind in front, as far as they are known; equal ids of two people are equal here.
    public Stream<String> keys() {
        return Stream.of("id " + studentId, "login " + login, "email " + email, "canvas " + canvasId)
                .filter(key -> !key.endsWith(" "))
                .map(key -> key.toLowerCase(Locale.ROOT));
    }

    /// What is new or another than it was, each in words.
    public List<String> changesSince(Identity was) {
        return Stream.of(
                        change(STUDENT_ID_LABEL, was.studentId, studentId),
                        change(LOGIN_LABEL, was.login, login),
                        change(EMAIL_LABEL, was.email, email),
                        change("section", was.section, section),
                        change(CANVAS_ID_LABEL, was.canvasId, canvasId),
                        change("surname", was.surname, surname))
                .filter(change -> !change.isEmpty())
                .toList();
    }

    private static String change(String what, String was, String now) {
        if (was.equals(now)) {
            return "";
        }
        return was.isEmpty() ? what + " " + now : what + " " + now + " instead of " + was;
    }

    /// As it stands in the audit: `ID number 4711, email zoe@example.org`.
    public String words() {
        var words = new StringJoiner(", ");
        add(words, "ID number", studentId);
        add(words, LOGIN_LABEL, login);
        add(words, EMAIL_LABEL, email);
        add(words, "section", section);
        add(words, CANVAS_ID_LABEL, canvasId);
        return words.toString();
    }

    private static void add(StringJoiner words, String what, String value) {
        if (!value.isEmpty()) {
            words.add(what + " " + value);
        }
    }

    private static boolean same(String one, String other) {
        return !one.isEmpty() && one.toLowerCase(Locale.ROOT).equals(other.toLowerCase(Locale.ROOT));
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !same(one, other);
    }
}
