package io.faultline.console.shape;

/// A command that names no cluster or host.
///
/// @param end the index in its script at which an argument can be added
/// @param parameter the one that would name it; empty if the cmdlet has none
/// @param ofCluster whether the cmdlet usually addresses a cluster
public record MissingTarget(String cmdlet, String command, int end, String parameter, boolean ofCluster) {
    /// Returns what Windows would need, as a sentence.
    public String advice() {
        return "On a Windows management computer, " + cmdlet + " needs "
                + (parameter.isEmpty() ? "Invoke-Command" : "-" + parameter) + " with the name of the "
                + (ofCluster ? "cluster." : "host.");
    }
}
