package io.faultline.launcher;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// The classes that the text of a Java file or a rule could refer to. It errs on the side of too many.
///
/// @param classes qualified names of top-level classes, most of which do not exist
record SourceReferences(String packageName, Set<String> classes) {
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+)");
    private static final Pattern NAME = Pattern.compile("\\b((?:[a-z]\\w*+\\s*+\\.)*+)([A-Z]\\w*+|\\*)");

    static SourceReferences of(String text) {
        String own = PACKAGE.matcher(text)
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
        var visiblePackages = new HashSet<>(Set.of(own + "."));
        var classes = new HashSet<String>();
        NAME.matcher(text).results().forEach(name -> {
            String qualifier = name.group(1).contains(" ") ? name.group(1).replaceAll("\\s", "") : name.group(1);
            if (name.group(2).equals("*")) {
                visiblePackages.add(qualifier);
            } else if (qualifier.isEmpty()) {
                visiblePackages.forEach(prefix -> classes.add(prefix + name.group(2)));
            } else {
                classes.add(qualifier + name.group(2));
            }
        });
        return new SourceReferences(own, classes);
    }
}
