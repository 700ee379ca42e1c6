package io.faultline.ui.lab.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes commands in the text wrap only at spaces. Browsers would also wrap after the hyphen of a cmdlet or parameter.
final class InlineCode {
    private static final Pattern CODE = Pattern.compile("(?<=(?<!<pre>)<code>)[^<]+");
    private static final Pattern HYPHENATED = Pattern.compile("(?<!\\S)[^\\s-]*+-\\S*");

    private InlineCode() {}

    /// @param html sanitized HTML, in which code contains no other elements
    static String unbroken(String html) {
        return CODE.matcher(html)
                .replaceAll(code -> Matcher.quoteReplacement(
                        HYPHENATED.matcher(code.group()).replaceAll("<span class=\"unbroken\">$0</span>")));
    }
}
