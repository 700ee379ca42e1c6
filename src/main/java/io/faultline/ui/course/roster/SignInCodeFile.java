package io.faultline.ui.course.roster;

import io.faultline.course.classes.CourseClass;
import io.faultline.course.export.SpreadsheetCsv;
import io.faultline.course.roster.RosterResult.NewLearner;
import io.faultline.ui.shell.signin.JoinView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Sign-in codes as text for other programs.
final class SignInCodeFile {

    private SignInCodeFile() {}

    /// Returns a name, a code and a link per line, separated by tabs.
    static String lines(List<NewLearner> codes, String server) {
        return codes.stream()
                .map(issued ->
                        String.join("\t", pastedName(issued), issued.code().printed(), link(issued, server)))
                .collect(Collectors.joining("\n"));
    }

    /// Returns the data source of a mail merge, with the separator of the given locale.
    static String csv(CourseClass into, List<NewLearner> codes, String server, Locale locale) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("Name", "Email address", "Class", "Class code", "Sign-in code", "Link"));
        for (NewLearner issued : codes) {
            rows.add(List.of(
                    issued.person().name(),
                    issued.email(),
                    into.name(),
                    into.code().printed(),
                    issued.code().printed(),
                    link(issued, server)));
        }
        return SpreadsheetCsv.write(rows, locale);
    }

    /// A spreadsheet would evaluate a pasted name that starts like a formula.
    private static String pastedName(NewLearner issued) {
        return issued.person().name().replaceFirst("^(?=[=+@\"-])", "'");
    }

    private static String link(NewLearner issued, String server) {
        return server + JoinView.firstSignInPath(issued.code());
    }
}
