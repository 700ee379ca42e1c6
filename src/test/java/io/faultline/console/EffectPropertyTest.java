package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Type;
import io.faultline.console.interpreter.Catalog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every parameter changes the events or the output of a call, or says that it is not simulated.
///
/// The cmdlets of the PowerShell language itself are compared with `pwsh` instead ([PowerShellSnippetsTest]).
@NullMarked
@Tag("long")
class EffectPropertyTest {
    /// These decide only whether the console asks, waits or returns an object; [ExecutionModelTest] covers that.
    private static final Set<String> OF_CONSOLE = Set.of("Force", "Confirm", "Wait", "PassThru", "Passthru", "AsJob");

    private static final List<String> SITUATIONS = readSituations();

    @Test
    @Tag("exhaustive")
    void aParameterHasAnEffectOrSaysThatItHasNone() {
        Map<String, String> silent = new TreeMap<>();
        int checked = 0;
        for (Cmdlet cmdlet : Catalog.all()) {
            if (cmdlet.module() == Module.UTILITY || cmdlet.module() == Module.CORE) {
                continue;
            }
            for (Parameter parameter : CatalogProbe.parametersOf(cmdlet)) {
                if (!OF_CONSOLE.contains(parameter.name()) && !parameter.note().endsWith(Parameter.ALWAYS_IN_EFFECT)) {
                    checked++;
                    List<String> lines = variations(cmdlet, parameter);
                    String subject = cmdlet.name() + " -" + parameter.name();
                    if (compare(lines) == Verdict.SAME && compare(situation(subject)) != Verdict.DIFFERENT) {
                        silent.put(subject, lines.getLast());
                    }
                }
            }
        }
        assertThat(silent.keySet())
                .as(() -> String.join("\n", silent.values()))
                .containsExactlyElementsOf(PropertyExceptions.of("effect"));
        assertThat(checked).isGreaterThan(1_400);
    }

    @Test
    void theComparisonFindsNoDifferenceWhereThereIsNone() {
        for (Cmdlet cmdlet : Catalog.all()) {
            if (cmdlet.module() != Module.UTILITY && cmdlet.module() != Module.CORE) {
                for (CatalogProbe probe : CatalogProbe.ENVIRONMENTS) {
                    assertThat(probe.run(cmdlet.example()).equals(probe.run(cmdlet.example())))
                            .as(cmdlet.example())
                            .isTrue();
                }
            }
        }
    }

    private enum Verdict {
        /// In some environment, the lines differ in their output, warnings, events or resulting state.
        DIFFERENT,
        SAME,
        /// No environment accepts any of them.
        REFUSED
    }

    /// Returns a line without and with a parameter that makes no difference to the cmdlet's own example.
    private static List<String> situation(String subject) {
        return SITUATIONS.stream()
                .filter(line -> line.startsWith(subject + " | "))
                .map(line -> line.substring(subject.length() + 3))
                .flatMap(line -> Stream.of(line.replaceFirst("«.*»", ""), line.replaceAll("[«»]", "")))
                .toList();
    }

    private static List<String> readSituations() {
        try {
            return Files.readAllLines(Path.of("src/test/resources/cmdlet-properties/effects.txt"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Verdict compare(List<String> lines) {
        if (lines.isEmpty()) {
            return Verdict.REFUSED;
        }
        boolean worked = false;
        for (CatalogProbe environment : CatalogProbe.ENVIRONMENTS) {
            for (CatalogProbe probe : List.of(environment.signedInTo("HV01"), environment)) {
                CatalogProbe.Result first = probe.run(lines.getFirst());
                for (String line : lines.subList(1, lines.size())) {
                    CatalogProbe.Result result = probe.run(line);
                    if ((first.succeeded() || result.succeeded()) && !result.equals(first)) {
                        return Verdict.DIFFERENT;
                    }
                }
                worked |= first.succeeded()
                        && !(first.events().isEmpty() && first.output().isEmpty());
            }
        }
        return worked ? Verdict.SAME : Verdict.REFUSED;
    }

    /// Returns the example with several values of a parameter, and without it unless it is needed.
    private static List<String> variations(Cmdlet cmdlet, Parameter parameter) {
        Set<String> lines = new LinkedHashSet<>();
        lines.add(parameter.mandatory() ? cmdlet.example() : CatalogProbe.exampleWithout(cmdlet, parameter));
        values(parameter).forEach(value -> lines.add(CatalogProbe.exampleWith(cmdlet, parameter, value)));
        return new ArrayList<>(lines);
    }

    private static Stream<String> values(Parameter parameter) {
        return switch (parameter.type()) {
            case Type.Switch _ -> Stream.of("");
            case Type.Choice choice ->
                Stream.concat(
                        choice.words().stream(),
                        Stream.of("Missing").limit(choice.words().size() == 1 ? 1 : 0));
            case Type.Text(Names names) ->
                Stream.concat(
                        names.all(CatalogProbe.ENVIRONMENTS.getFirst().state())
                                .limit(2)
                                .map(ScriptArguments::quote),
                        Stream.of("Missing", "1"));
            case Type.Whole whole ->
                Stream.of(whole.least(), Math.min(whole.most(), whole.least() + 2), Math.min(whole.most(), 100))
                        .map(String::valueOf);
            case Type.Amount _ -> Stream.of("2GB", "200GB");
            case Type.Table _ -> Stream.of("@{ Name = 'Missing' }");
            case Type.Expression _ -> Stream.of("$true", "$false", "Missing");
        };
    }
}
