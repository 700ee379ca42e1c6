package io.faultline.planning.inventory.reader.collector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CollectorReadOnlyTest {

    private static final String SCRIPT = CollectorFiles.read(CollectorFiles.SCRIPT);
    private static final Set<String> ALLOWED = CollectorFiles.allowed();

    @Test
    void theScriptUsesExactlyWhatTheAllowListNames() {
        assertThat(new TreeSet<>(ScriptScanner.uses(SCRIPT))).containsExactlyInAnyOrderElementsOf(ALLOWED);
    }

    @Test
    void theScriptCreatesOneFileAtThePathThatTheUserGave() {
        assertThat(ScriptScanner.uses(SCRIPT)).containsOnlyOnce("output " + CollectorFiles.OUTPUT);
        assertThat(SCRIPT).containsOnlyOnce("$Path = ").contains("[string] $Path = ");
    }

    @Test
    void everyAllowedCommandOnlyReadsAndEveryAllowedFunctionIsDefinedInTheScript() {
        assertThat(named("command "))
                .allMatch(name -> name.matches("(Get|Measure|ConvertTo|Select|Sort|Where)-\\w+|Test-Path"
                        + "|(Hyper-V|FailoverClusters|Storage)\\\\(Get|Measure)-\\w+"
                        + "|Write-(Host|Progress|Warning)|Set-StrictMode|Start-Sleep"));
        assertThat(named("function ")).allMatch(name -> SCRIPT.contains("\nfunction " + name));
    }

    @Test
    void plantedViolationsAreRejected() {
        assertThat(CollectorFiles.violations())
                .hasSizeGreaterThan(40)
                .noneMatch(violation -> ALLOWED.containsAll(ScriptScanner.uses("$before = 1\n" + violation)));
        assertThat(ScriptScanner.uses(SCRIPT.replace("Get-VMProcessor -VM", "Set-VMProcessor -VM")))
                .contains("command Hyper-V\\Set-VMProcessor");
    }

    @Test
    void theScriptIsAsciiAndSaysThatItHasNotRunOnARealCluster() {
        assertThat(SCRIPT.chars()).allMatch(letter -> letter == '\n' || (letter >= ' ' && letter <= '~'));
        assertThat(SCRIPT).contains("has not run on a real cluster");
        // Other forms of this statement load modules, which the allow-list would not see.
        assertThat(SCRIPT.lines().filter(line -> line.matches("(?i).*#requires.*")))
                .containsExactly("#Requires -Version 5.1");
    }

    private static List<String> named(String kind) {
        return ALLOWED.stream()
                .filter(entry -> entry.startsWith(kind))
                .map(entry -> entry.substring(kind.length()))
                .toList();
    }
}
