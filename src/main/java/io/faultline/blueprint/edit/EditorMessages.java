package io.faultline.blueprint.edit;

import io.faultline.source.Problem;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Rewords the errors of the blueprint reader for users who see fields instead of YAML.
final class EditorMessages {

    private static final int MAX_SHOWN = 3;
    private static final Pattern KEY_PATH = Pattern.compile("^[a-z]\\w*[\\[.]\\S* (?=')");
    private static final Pattern PROCESSOR_COUNT = Pattern.compile("\\.processorCount .* between 1 and (\\d+)");
    private static final Pattern NAMES_A_KEY = Pattern.compile("'[a-z]\\w*[':]|\\b[a-z]+[A-Z][a-z]");

    /// The suggestions that name YAML keys, by a part of their text.
    private static final List<Map.Entry<String, String>> SUGGESTIONS = List.of(
            Map.entry("functional level", "Edit the cluster to change the version of all its nodes."),
            Map.entry("'windows'", "Select a later Windows Server version."),
            Map.entry("'state: off'", "Add memory to the host, or move or turn off a VM."),
            Map.entry("'role: cluster'", "Use at least one network for cluster communication."),
            Map.entry("'nics'", "Connect the host to a network that is used for cluster communication."),
            Map.entry("'between:", "Select another site."),
            Map.entry("Remove one definition", "Edit the existing link, or select other sites."),
            Map.entry("'kind: fileShare'", "Select a file share witness."),
            Map.entry("under 'storage'", "Change the hosts, or turn off Storage Spaces Direct for the cluster."),
            Map.entry("workingSet", "Give the VM more memory."));

    private EditorMessages() {}

    static String describe(Problem problem) {
        Matcher processors = PROCESSOR_COUNT.matcher(problem.message());
        if (processors.find()) {
            return "A VM on this host can have 1 to " + processors.group(1) + " virtual processors, not "
                    + problem.value() + ". Change the VM's processors or the host's cores.";
        }
        String message = KEY_PATH.matcher(problem.message())
                .replaceFirst("")
                .replaceFirst("is already defined on line \\d+", "already exists")
                .replaceFirst("(?<=different sites), not .*", ".")
                .replace("With this VM, the running", "The running");
        String suggestion = SUGGESTIONS.stream()
                .filter(entry -> problem.maybe().contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(NAMES_A_KEY.matcher(problem.maybe()).find() ? "" : problem.maybe());
        return (message + " " + suggestion).strip();
    }

    static String describe(List<Problem> problems) {
        return problems.stream()
                .map(EditorMessages::describe)
                .distinct()
                .limit(MAX_SHOWN)
                .collect(Collectors.joining("\n"));
    }
}
