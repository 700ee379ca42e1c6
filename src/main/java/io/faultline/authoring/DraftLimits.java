package io.faultline.authoring;

import io.faultline.workbench.model.StorableText;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The names and sizes that the files of a draft may have. Every valid draft can be extracted on any file system.
public final class DraftLimits {
    public static final String DEFINITION = "lab.yaml";
    public static final int MAX_ZIP_MEGABYTES = 2;
    static final int MAX_LABS_PER_AUTHOR = 200;
    static final int MAX_FILES = 200;
    static final int MAX_FILE_CHARACTERS = 200_000;
    static final int MAX_TOTAL_CHARACTERS = 1_000_000;

    private static final int MAX_PATH_LENGTH = 120;
    private static final Pattern EXTENSION = Pattern.compile("(?is).+\\.(?:yaml|yml|md|svg|txt)");
    private static final Pattern PATH =
            Pattern.compile("(?:[\\p{L}\\p{N}_-]++/){0,2}[\\p{L}\\p{N}_][\\p{L}\\p{M}\\p{N} ()._-]*+");
    private static final Pattern WINDOWS_DEVICE =
            Pattern.compile("(?i)(?:^|/)(?:con|prn|aux|nul|com\\d|lpt\\d)(?:[./]|$)");

    private DraftLimits() {}

    static boolean hasSupportedExtension(String path) {
        return EXTENSION.matcher(path).matches();
    }

    /// Returns a typed path as it is stored.
    public static String normalize(String typed) {
        return typed.strip().replace('\\', '/').replaceFirst("^\\./", "");
    }

    /// Throws an [AuthoringException] unless these can be the files of a draft.
    static void require(Map<String, String> files) {
        if (files.size() > MAX_FILES) {
            throw new AuthoringException("A lab can have at most " + MAX_FILES + " files.");
        }
        var seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        long total = 0;
        for (var file : files.entrySet()) {
            requirePath(file.getKey());
            if (!seen.add(file.getKey())) {
                throw nameInUse(file.getKey());
            }
            if (file.getValue().length() > MAX_FILE_CHARACTERS) {
                throw tooLong("“" + file.getKey() + "”", file.getValue().length(), MAX_FILE_CHARACTERS);
            }
            total += file.getValue().length();
        }
        if (total > MAX_TOTAL_CHARACTERS) {
            throw tooLong("The lab", total, MAX_TOTAL_CHARACTERS);
        }
    }

    static AuthoringException nameInUse(String path) {
        return new AuthoringException("The lab already has a file named “" + path + "”.");
    }

    /// Returns a text with line feeds only, and without characters that a database cannot store.
    static String clean(String text) {
        return StorableText.clean(text.replace("\r\n", "\n").replace('\r', '\n'), Integer.MAX_VALUE);
    }

    private static void requirePath(String path) {
        String quoted = "“" + StorableText.clean(path, MAX_PATH_LENGTH) + "”";
        if (path.length() > MAX_PATH_LENGTH) {
            throw tooLong("The file name " + quoted, path.length(), MAX_PATH_LENGTH);
        }
        if (!PATH.matcher(path).matches() || WINDOWS_DEVICE.matcher(path).find()) {
            throw new AuthoringException(quoted + " is not a valid file name. Use letters, digits and hyphens, and "
                    + "at most two folders, such as text/20-drain.md.");
        }
        if (!hasSupportedExtension(path)) {
            throw new AuthoringException(quoted + " must end in .yaml, .yml, .md, .svg or .txt.");
        }
    }

    private static AuthoringException tooLong(String what, long length, int limit) {
        return new AuthoringException(
                String.format(Locale.ROOT, "%s has %,d characters, and the limit is %,d.", what, length, limit));
    }
}
