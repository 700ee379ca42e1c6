package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Type;
import io.faultline.console.interpreter.Catalog;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// No cmdlet accepts a host, cluster, VM, disk, switch or other object that does not exist.
@NullMarked
@Tag("long")
class ExistencePropertyTest {
    private static final Set<Names> UNTYPED = EnumSet.of(Names.OTHER, Names.CMDLET, Names.MODULE, Names.SUBNET);

    /// Finds the parameters that name an object although their type does not say so.
    private static final Pattern OBJECT_PARAMETER = Pattern.compile(
            ".*(Computer|Server|Host|Node|Cluster|Switch|Disk|Share|Adapter|Pool|Volume|Tier|Witness|Group|Provider|Resource|Owner)(s|Names?|FriendlyNames?)?");

    @Test
    void aNameThatDoesNotExistIsRefused() {
        Map<String, String> accepted = new TreeMap<>();
        int checked = 0;
        for (Cmdlet cmdlet : Catalog.all()) {
            for (Parameter parameter : CatalogProbe.parametersOf(cmdlet)) {
                if (namesAnObject(cmdlet, parameter)) {
                    checked++;
                    String line = CatalogProbe.exampleWith(cmdlet, parameter, "Missing");
                    if (isAccepted(cmdlet, line)) {
                        accepted.put(cmdlet.name() + " -" + parameter.name(), line);
                    }
                }
            }
        }
        assertThat(accepted.keySet())
                .as(() -> String.join("\n", accepted.values()))
                .containsExactlyElementsOf(PropertyExceptions.of("existence"));
        assertThat(checked).isGreaterThan(700);
    }

    private static boolean namesAnObject(Cmdlet cmdlet, Parameter parameter) {
        if (!(parameter.type() instanceof Type.Text(Names names))) {
            return false;
        }
        boolean isNewName = cmdlet.name().matches("(New|Add|Register)-.*")
                && parameter.name().matches("(Friendly)?Name");
        String subject = parameter.name().matches("(Friendly)?Name") ? cmdlet.name() : parameter.name();
        return !UNTYPED.contains(names)
                || (!isNewName && OBJECT_PARAMETER.matcher(subject).matches());
    }

    /// A line counts only where its example does something, because an empty pipeline calls no cmdlet.
    private static boolean isAccepted(Cmdlet cmdlet, String line) {
        for (CatalogProbe environment : CatalogProbe.ENVIRONMENTS) {
            for (CatalogProbe probe : List.of(environment, environment.signedInTo("HV01"))) {
                if (!(probe.interpret(line) instanceof Reply.Failed)) {
                    CatalogProbe.Result result = probe.run(line);
                    boolean warned = result.text().contains("no effect");
                    if (result.succeeded() && !warned && !(isEmpty(result) && isEmpty(probe.run(cmdlet.example())))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean isEmpty(CatalogProbe.Result result) {
        return result.events().isEmpty() && result.output().stream().allMatch(text -> text.startsWith("WARNING"));
    }
}
