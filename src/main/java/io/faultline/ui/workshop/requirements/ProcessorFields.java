package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.QuantityParser;
import io.faultline.fabric.CpuVendor;
import io.faultline.planning.workshop.edit.ScenarioProperty;
import io.faultline.processor.CpuCompatibility;
import io.faultline.typed.Typed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates the fields for processor names. Each shows the generations that were recognized, or a warning.
final class ProcessorFields {

    private static final String EXAMPLE = "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz";
    private static final List<String> GENERATIONS = Arrays.stream(CpuVendor.values())
            .flatMap(vendor -> CpuCompatibility.generations(vendor).reversed().stream()
                    .map(generation -> new Processor(vendor, generation).words()))
            .toList();

    private ProcessorFields() {}

    static TextField single(ScenarioBinder binder, String label, ScenarioProperty<Optional<ProcessorName>> property) {
        return described(binder.text(
                label, property, text -> parse(text, "Enter only one."), ProcessorFields::format, GENERATIONS));
    }

    static TextField list(
            ScenarioBinder binder, String label, ScenarioProperty<Optional<List<ProcessorName>>> property) {
        TextField field = binder.text(
                label,
                property,
                ProcessorFields::parseList,
                names -> names.stream().map(ProcessorFields::format).collect(Collectors.joining("; ")),
                GENERATIONS);
        field.setPlaceholder("e.g. Xeon Gold 6338; Skylake");
        return described(field);
    }

    private static TextField described(TextField field) {
        Runnable describe = () -> field.setHelperText(
                field.isInvalid()
                        ? ""
                        : helperText(Stream.of(field.getValue().split(";", -1))
                                .flatMap(name -> ProcessorName.parse(name).stream())
                                .toList()));
        field.addValueChangeListener(_ -> describe.run());
        describe.run();
        return field;
    }

    private static Typed<List<ProcessorName>> parseList(String text) {
        List<ProcessorName> names = new ArrayList<>();
        for (String part : text.split(";", -1)) {
            Typed<ProcessorName> name = parse(part, "Separate them with semicolons.");
            if (name instanceof Typed.Unclear<ProcessorName>(String reason)) {
                return new Typed.Unclear<>(reason);
            }
            name.value().ifPresent(names::add);
        }
        return names.isEmpty() ? new Typed.Blank<>() : new Typed.Read<>(List.copyOf(names));
    }

    private static String helperText(List<ProcessorName> names) {
        String known = names.stream()
                .filter(name -> name.warning().isEmpty())
                .map(ProcessorFields::recognized)
                .distinct()
                .collect(Collectors.joining("; "));
        return Stream.concat(
                        Stream.of("Recognized: " + known).filter(_ -> !known.isEmpty()),
                        names.stream().flatMap(name -> name.warning().stream()).map(text -> "Warning: " + text))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static String recognized(ProcessorName name) {
        Processor processor = name.processor();
        return processor.words() + (processor.generation().isEmpty() ? ", generation unknown" : "");
    }

    private static String format(ProcessorName name) {
        return name.text().isEmpty() ? name.processor().words() : name.text();
    }

    private static Typed<ProcessorName> parse(String text, String ifSeveral) {
        if (text.isBlank()) {
            return new Typed.Blank<>();
        }
        String quoted = QuantityParser.quote(text.strip());
        if (ProcessorName.namesSeveral(text)) {
            return new Typed.Unclear<>(quoted + " names several processors. " + ifSeveral);
        }
        return ProcessorName.parse(text)
                .<Typed<ProcessorName>>map(Typed.Read::new)
                .orElseGet(() -> new Typed.Unclear<>(
                        quoted + " is not recognized as an Intel or AMD processor. Example: " + EXAMPLE));
    }
}
