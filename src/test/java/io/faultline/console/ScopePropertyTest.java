package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.LookupScope;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Type;
import io.faultline.console.interpreter.Catalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every cmdlet looks up names in the local cluster, unless a parameter or an input object names another.
@NullMarked
@Tag("long")
class ScopePropertyTest {
    private static final Pattern OF_CL01 =
            Pattern.compile("\\b(CL01|HV0\\d|SQL01|WEB01|Volume1|Cluster Disk 1|Apart|Databases)\\b");
    private static final Pattern REMOTE_ARGUMENT = Pattern.compile(" -(ComputerName|CimSession|Cluster) \\S+");
    private static final Pattern FIRST_COMMANDS = Pattern.compile("(?<=^|\\(|; )(\\w+-\\w+)");
    private static final Map<Names, String> NAMES = new TreeMap<>(Map.of(
            Names.NODE, "HV02",
            Names.ROLE, "SQL01",
            Names.VM, "WEB01",
            Names.VOLUME, "Volume1",
            Names.DRIVE, "HV01-1",
            Names.STORAGE_POOL, "'S2D on CL01'",
            Names.VIRTUAL_DISK, "Volume1",
            Names.FAULT_DOMAIN, "HV02"));

    private static List<Cmdlet> scopedCmdlets() {
        return Catalog.all().stream()
                .filter(cmdlet -> LookupScope.hasLocalScope(cmdlet.module()) || cmdlet.module() == Module.HYPER_V)
                .toList();
    }

    @Test
    void noCmdletReachesAnotherClusterByAName() {
        Map<String, String> reached = new TreeMap<>();
        // Every host can see the disks of a SAN that is not in a cluster yet.
        List<CatalogProbe> environments = CatalogProbe.ENVIRONMENTS.stream()
                .filter(probe -> probe.state().volumes().stream().allMatch(volume -> volume.coordinator() != null))
                .toList();
        for (Cmdlet cmdlet : scopedCmdlets()) {
            for (String line : linesNamingObjectsOfCl01(cmdlet)) {
                for (CatalogProbe environment : environments) {
                    for (String host : List.of("X1", "ALONE")) {
                        String meaning = meaning(environment.signedInTo(host).interpret(line));
                        if (OF_CL01.matcher(meaning).find()
                                && changesOrShowsSomething(environment.signedInTo(host), line)) {
                            reached.putIfAbsent(cmdlet.name(), "on " + host + ": " + line + " gives " + meaning);
                        }
                    }
                }
            }
        }
        assertThat(reached.keySet())
                .as(() -> String.join("\n", reached.values()))
                .containsExactlyElementsOf(PropertyExceptions.of("scope"));
    }

    /// A destination can be any host, and a command can name one of another cluster if it is then refused.
    private static boolean changesOrShowsSomething(CatalogProbe environment, String line) {
        Reply reply = environment.interpret(line);
        if (!(reply instanceof Reply.Commands(var commands, var _, var _))) {
            return true;
        }
        String subject = commands.getFirst().toString().split("[,\\]]", 2)[0];
        return OF_CL01.matcher(subject).find()
                || environment.run(line).events().stream().anyMatch(OF_CL01.asPredicate());
    }

    @Test
    void aParameterOrAnInputObjectSelectsAnotherCluster() {
        List<String> different = new ArrayList<>();
        for (Cmdlet cmdlet : scopedCmdlets()) {
            String line = localExample(cmdlet);
            Optional<CatalogProbe> environment = CatalogProbe.ENVIRONMENTS.stream()
                    .filter(probe -> !(probe.signedInTo("HV01").interpret(line) instanceof Reply.Failed))
                    .findFirst();
            if (environment.isEmpty()) {
                different.add(line + " works in no environment");
            } else if (environment.get().signedInTo("HV01").interpret(line) instanceof Reply.Commands local
                    && !PropertyExceptions.of("scope").contains(cmdlet.name())) {
                String remote = FIRST_COMMANDS.matcher(line).replaceAll(match -> directedToHv01(match.group()));
                Reply reply = environment.get().signedInTo("X1").interpret(remote);
                if (!(reply instanceof Reply.Commands(var commands, var _, var _)
                        && commands.equals(local.commands()))) {
                    different.add(remote + " gives " + reply + " instead of " + local.canonical());
                }
            }
        }
        assertThat(different).isEmpty();
    }

    @Test
    void theCanonicalTextOfACommandMeansTheSameOnANodeOfAnotherCluster() {
        List<String> different = new ArrayList<>();
        CatalogProbe environment = CatalogProbe.ENVIRONMENTS.getFirst();
        CatalogProbe elsewhere = environment.signedInTo("X1");
        for (Cmdlet cmdlet : scopedCmdlets()) {
            if (cmdlet.module() != Module.HYPER_V
                    && environment.signedInTo("HV01").interpret(localExample(cmdlet)) instanceof Reply.Commands local) {
                var command = local.commands().getFirst();
                String text = Shell.print(elsewhere.state(), Bench.NOW, command);
                Reply journaled = Shell.interpret(elsewhere.state(), Bench.NOW, text);
                // A journal finds a VM on any host, so its Hyper-V commands need no -ComputerName.
                boolean hyperV = text.matches("\\w+-VM\\b.*");
                for (Reply reply : hyperV ? List.of(journaled) : List.of(journaled, elsewhere.interpret(text))) {
                    if (!(reply instanceof Reply.Commands(var commands, var _, var _)
                            && commands.equals(List.of(command)))) {
                        different.add(text + " gives " + reply);
                    }
                }
            }
        }
        assertThat(different).isEmpty();
    }

    private static String directedToHv01(String name) {
        List<String> parameters = CatalogProbe.parametersOf(Catalog.find(name).orElseThrow()).stream()
                .flatMap(parameter -> parameter.names())
                .toList();
        return Matcher.quoteReplacement(List.of("ComputerName", "CimSession", "ClusterName", "Cluster").stream()
                .filter(parameters::contains)
                .findFirst()
                .map(parameter -> name + " -" + parameter + " HV01")
                .orElse(name));
    }

    private static String localExample(Cmdlet cmdlet) {
        return REMOTE_ARGUMENT.matcher(cmdlet.example()).replaceAll("");
    }

    private static List<String> linesNamingObjectsOfCl01(Cmdlet cmdlet) {
        List<String> lines = new ArrayList<>(List.of(localExample(cmdlet)));
        for (var parameter : cmdlet.parameters()) {
            if (parameter.type() instanceof Type.Text(Names names) && NAMES.containsKey(names)) {
                String line = CatalogProbe.exampleWith(cmdlet, parameter, NAMES.getOrDefault(names, ""));
                lines.add(REMOTE_ARGUMENT.matcher(line).replaceAll(""));
                lines.add(cmdlet.name() + " -" + parameter.name() + " " + NAMES.get(names));
            }
        }
        return lines;
    }

    private static String meaning(Reply reply) {
        return switch (reply) {
            case Reply.Commands commands -> commands.commands().toString();
            case Rows rows -> rows.cells().toString();
            case Reply.Text text -> text.text();
            case Reply.Saved saved -> saved.text();
            case Reply.Failed _ -> "";
        };
    }
}
