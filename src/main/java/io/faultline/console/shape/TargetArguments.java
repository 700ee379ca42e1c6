package io.faultline.console.shape;

import io.faultline.console.syntax.Quotes;
import java.util.Comparator;

/// Adds the cluster or host to the commands of a script that name none.
public final class TargetArguments {
    private TargetArguments() {}

    /// Returns the script with the targets added.
    ///
    /// @param cluster for cluster and storage cmdlets
    /// @param host for all others
    public static String addTo(String script, String cluster, String host) {
        var result = new StringBuilder(script);
        CommandTargets.findMissing(script).stream()
                .filter(missing -> !missing.parameter().isEmpty())
                .sorted(Comparator.comparingInt(MissingTarget::end).reversed())
                .forEach(missing -> result.insert(
                        missing.end(),
                        " -" + missing.parameter() + " " + Quotes.quote(missing.ofCluster() ? cluster : host)));
        return result.toString();
    }
}
