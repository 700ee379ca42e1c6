package io.faultline.ui.advisor.text;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Workload;
import io.faultline.report.text.ScenarioTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// What a scenario says, one question a row, in the order of the form. An empty answer is "don't know".
public record Asked(List<Row> rows) {

    public static final String WORKLOADS = "workloads";
    private static final int MOST_NAMES = 5;

    /// @param key of the answer in a scenario file
    public record Row(String key, String question, String answer) {}

    public static Asked of(Scenario scenario) {
        List<Row> rows = new ArrayList<>();
        for (var demand : scenario.demands().values()) {
            rows.add(new Row(demand.need().key(), ScenarioTerms.title(demand.need()), wanted(demand)));
        }
        ScenarioField.all().forEach(field -> rows.add(row(field, scenario.have())));
        rows.add(new Row(WORKLOADS, "Workloads", names(scenario.workloads())));
        return new Asked(rows);
    }

    public List<Row> answered() {
        return rows.stream().filter(row -> !row.answer().isEmpty()).toList();
    }

    public String count() {
        return answered().size() + " of " + rows.size() + " answered";
    }

    private static String wanted(Demand demand) {
        return switch (demand.wanted()) {
            case YES -> Wording.asked(demand);
            case NO -> "not required";
            case UNKNOWN -> "";
        };
    }

    private static <T> Row row(ScenarioField<T> field, Holdings have) {
        String answer = have.get(field)
                .filter(_ -> have.isRelevant(field))
                .map(value -> QuantityFormat.format(have.typeOf(field), value))
                .orElse("");
        return new Row(field.key(), field.label(), answer);
    }

    private static String names(List<Workload> workloads) {
        String first = workloads.stream().limit(MOST_NAMES).map(Workload::name).collect(Collectors.joining(", "));
        return workloads.size() > MOST_NAMES ? first + " and " + (workloads.size() - MOST_NAMES) + " more" : first;
    }
}
