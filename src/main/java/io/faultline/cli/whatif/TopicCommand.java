package io.faultline.cli.whatif;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioReader;
import io.faultline.cli.Answers;
import io.faultline.cli.OptionInput;
import io.faultline.cli.rules.RuleOptions;
import io.faultline.planning.whatif.WhatIfAnswer;
import io.faultline.planning.whatif.WhatIfQuestion;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/// Answers the question of one topic from options, a scenario file or both.
@Command(sortOptions = false, sortSynopsis = false, abbreviateSynopsis = true, usageHelpWidth = 100)
final class TopicCommand implements Runnable {

    private enum Format {
        TEXT,
        JSON
    }

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "take the values from a scenario file, which may omit needs; options override them")
    private @Nullable Path scenarioFile;

    @Option(names = "--format", paramLabel = "FORMAT", description = "text or json; default: text")
    private String format = "text";

    @Mixin
    private RuleOptions ruleOptions = new RuleOptions();

    @Unmatched
    private List<String> unmatched = new ArrayList<>();

    private final WhatIfTopic topic;
    private final TopicOptions options;

    private TopicCommand(WhatIfTopic topic) {
        this.topic = topic;
        options = new TopicOptions(topic);
    }

    static CommandSpec create(WhatIfTopic topic) {
        var command = new TopicCommand(topic);
        CommandSpec spec = CommandSpec.forAnnotatedObject(command);
        command.options.addTo(spec);
        TopicHelp help = TopicHelp.of(topic);
        spec.usageMessage().description(help.description()).footer("Example:", "  " + help.example());
        return spec;
    }

    @Override
    public void run() {
        validateArguments();
        Format output = OptionInput.choice("--format", format, Format.values());
        String file = scenarioFile == null ? "" : scenarioFile.toString();
        String text = scenarioFile == null ? "{}" : Answers.text(scenarioFile);
        WhatIfQuestion<?> question = topic.question();
        Scenario scenario = new Scenario("", Map.of(), Holdings.UNKNOWN, List.of());
        if (scenarioFile != null) {
            scenario = ScenarioReader.readWithOptionalNeeds(file, text);
            ScenarioReader.warnings(file, text).forEach(Answers::warn);
            question.omissionsOf(scenario).forEach(omission -> Answers.warn(file + ": " + omission));
        }
        WhatIfValues stated = scenarioFile == null ? WhatIfValues.NONE : question.valuesOf(scenario);
        WhatIfValues entered = options.values();
        WhatIfValues values = stated.overriddenBy(entered);
        if (values.isEmpty() && scenarioFile != null) {
            throw noValues(file);
        }
        Advisor advisor = ruleOptions.loadAdvisor();
        var rules = new WhatIfRules(advisor, ruleOptions.applyTo(scenario, Yaml.read(file, text), advisor.library()));
        WhatIfAnswer answer;
        try {
            answer = question.answer(values, rules);
        } catch (ProblemException invalid) {
            throw new ProblemException(invalid.problems().stream()
                    .map(problem -> locate(problem, file, stated, entered))
                    .toList());
        }
        rules.context().warnings().forEach(warning -> Answers.warn(file.isEmpty() ? warning : file + ": " + warning));
        switch (output) {
            case TEXT -> System.out.print(WhatIfOutput.text(answer, rules));
            case JSON -> Answers.print(Stream.of(WhatIfOutput.json(topic, values, answer, rules)));
        }
        System.out.flush();
        if (values.isEmpty()) {
            TopicHelp help = TopicHelp.of(topic);
            System.err.println(
                    "This is the general answer. For your case, enter " + help.input() + ": " + help.example());
        }
    }

    private void validateArguments() {
        if (!unmatched.isEmpty()) {
            throw ProblemException.of(unexpected(unmatched.getFirst()));
        }
        Optional<String> part = options.findSplitName();
        if (part.isPresent()) {
            throw ProblemException.of(
                    Problem.at(name(), 0, part.get(), "'" + part.get() + "' is only part of a processor's name.")
                            .maybe("Put each whole name in quotation marks. For example: "
                                    + TopicHelp.of(topic).example()));
        }
    }

    private Problem unexpected(String argument) {
        if (argument.startsWith("-")) {
            List<String> names = create(topic).options().stream()
                    .map(OptionSpec::longestName)
                    .toList();
            return Problem.unknown(name(), 0, "The option", argument.split("=", 2)[0], names);
        }
        return Problem.at(name(), 0, argument, "'" + argument + "' belongs to no option.")
                .maybe("Put each value after its option, in quotation marks if it has spaces. For example: "
                        + TopicHelp.of(topic).example());
    }

    private ProblemException noValues(String file) {
        TopicHelp help = TopicHelp.of(topic);
        Problem problem = Problem.at(
                file,
                0,
                "",
                "The file has no values for this question. Add " + help.input() + " to it, or use options.");
        return ProblemException.of(problem.maybe("For example: " + help.example() + "\n--help lists all options."));
    }

    /// Names the option of a problem as it is typed, and the file if the value came from there.
    private Problem locate(Problem problem, String file, WhatIfValues stated, WhatIfValues entered) {
        String option = problem.file();
        String place;
        if (option.isEmpty()) {
            place = name();
        } else if (stated.byName().containsKey(option) && !entered.byName().containsKey(option)) {
            place = file + " (as --" + option + ")";
        } else {
            place = "--" + option;
        }
        return new Problem(place, 0, problem.value(), problem.message(), problem.maybe());
    }

    private String name() {
        return "what-if " + topic.key();
    }
}
