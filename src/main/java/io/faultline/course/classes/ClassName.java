package io.faultline.course.classes;

import java.util.Optional;

/// The rules for the name of a class.
public final class ClassName {

    public static final int MAX_LENGTH = 60;
    public static final String RULE = "The class name must have 1 to " + MAX_LENGTH + " characters.";
    public static final String TAKEN = "This course already has a class with this name.";

    private ClassName() {}

    /// Returns the name without surplus white space; empty if it breaks the [#RULE].
    public static Optional<String> parse(String typed) {
        return Optional.of(typed.replaceAll("(?U)[\\s\\p{Cntrl}]+", " ").strip())
                .filter(name -> !name.isEmpty() && name.length() <= MAX_LENGTH);
    }
}
