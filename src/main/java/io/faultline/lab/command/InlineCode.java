package io.faultline.lab.command;

import java.util.List;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;

/// The code in the prose of a lab.
public final class InlineCode {
    private static final Pattern COMPLETE = Pattern.compile("(?!mstsc|Enter-PSSession)[^…]*( [^-…]|\\)\\.)[^…]*");

    private InlineCode() {}

    /// Returns the text of each `code` element.
    public static List<String> in(String html) {
        return html.contains("<code")
                ? Jsoup.parseBodyFragment(html).select("code").stream()
                        .map(Element::wholeText)
                        .toList()
                : List.of();
    }

    /// Returns whether code has a value or a pipe and no gap. Other code only mentions a cmdlet or its parameters.
    public static boolean isCompleteCommand(String code) {
        return COMPLETE.matcher(code).matches();
    }
}
