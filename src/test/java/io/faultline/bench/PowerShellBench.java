package io.faultline.bench;

import io.faultline.console.PowerShellSnippets;
import io.faultline.console.PowerShellSnippets.Comparison;
import io.faultline.console.PowerShellSnippets.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Compares the console with an installed PowerShell 7, and records its output for the tests with `--record`.
final class PowerShellBench {
    private PowerShellBench() {}

    static void run(List<String> arguments) throws IOException, InterruptedException {
        List<Comparison> comparisons = new ArrayList<>();
        Path temporary = Files.createTempFile("powershell", ".out");
        try {
            for (Path topic : PowerShellSnippets.topics()) {
                Path recording = arguments.contains("--record") ? PowerShellSnippets.recordingOf(topic) : temporary;
                if (!record(topic, recording)) {
                    Goal.atMost("Failed runs of pwsh", 1, 0);
                    return;
                }
                comparisons.addAll(PowerShellSnippets.compare(recording));
            }
        } finally {
            Files.delete(temporary);
        }
        List<Comparison> different = having(Outcome.DIFFERENT, comparisons);
        different.forEach(System.out::println);
        int equal = having(Outcome.EQUAL, comparisons).size();
        System.out.println(
                equal + " equal, " + having(Outcome.REFUSED, comparisons).size() + " refused");
        Goal.atLeast("Snippets with the output of PowerShell, %", 100.0 * equal / comparisons.size(), 95);
        Goal.atMost("Snippets that differ without a refusal", different.size(), 0);
    }

    private static List<Comparison> having(Outcome outcome, List<Comparison> comparisons) {
        return comparisons.stream().filter(one -> one.outcome() == outcome).toList();
    }

    private static boolean record(Path topic, Path recording) throws InterruptedException {
        ProcessBuilder pwsh = new ProcessBuilder(
                        "pwsh",
                        "-NoProfile",
                        "-NonInteractive",
                        "-File",
                        PowerShellSnippets.FOLDER.resolve("record.ps1").toString(),
                        topic.toAbsolutePath().toString(),
                        recording.toAbsolutePath().toString())
                .inheritIO();
        pwsh.environment().put("TZ", "UTC");
        try {
            return pwsh.start().waitFor() == 0;
        } catch (IOException missing) {
            System.out.println("Cannot start pwsh. Install PowerShell 7 and add its folder to PATH.");
            return false;
        }
    }
}
