package io.faultline.planning.workshop;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.inventory.InventoryJson;
import io.faultline.stored.StoredScenarios;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores the [WorkshopAnswers] of workshops. It checks no rights.
final class AnswerRepository {

    private final JdbcClient sql;

    /// @param inventory as it is stored
    record StoredInputs(int revision, WorkshopAnswers answers, Optional<String> inventory) {

        WorkshopInputs resolve(LocalDate today, ProductLimits limits, Optional<StandardPolicy> standard) {
            return WorkshopInputs.of(
                    revision,
                    answers,
                    inventory
                            .map(StoredText::unpack)
                            .map(json -> InventoryJson.read(json, StoredScenarios::convertHoldings)),
                    today,
                    limits,
                    standard);
        }
    }

    AnswerRepository(JdbcClient sql) {
        this.sql = sql;
    }

    /// Reads the revision first. If a change commits meanwhile, the result has an outdated revision and is read
    /// again.
    Optional<StoredInputs> find(WorkshopId id) {
        return sql.sql("""
                select w.revision, w.scenario, w.cluster_name, w.include_powered_off, w.second_site, i.content
                from workshop w left join workshop_inventory i on i.workshop_id = w.id where w.id = ?""")
                .param(id.value())
                .query((row, _) -> selectedCluster(row))
                .optional()
                .map(row -> new StoredInputs(
                        row.revision(),
                        new WorkshopAnswers(
                                row.answers().given(), row.answers().options(), otherClusters(id), tierRules(id)),
                        row.inventory()));
    }

    private static StoredInputs selectedCluster(ResultSet row) throws SQLException {
        var options = new EnvironmentOptions(
                row.getString("cluster_name"), row.getBoolean("include_powered_off"), row.getString("second_site"));
        return new StoredInputs(
                row.getInt("revision"),
                WorkshopAnswers.of(scenario(row)).withOptions(options),
                Optional.ofNullable(row.getString("content")));
    }

    private static Scenario scenario(ResultSet row) throws SQLException {
        return StoredScenarios.read("the scenario", row.getString("scenario"));
    }

    private Map<String, ClusterAnswers> otherClusters(WorkshopId id) {
        return sql
                .sql("select cluster_name, second_site, scenario from workshop_cluster where workshop_id = ?")
                .param(id.value())
                .query((row, _) -> Map.entry(
                        row.getString("cluster_name"), new ClusterAnswers(scenario(row), row.getString("second_site"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private List<TierRule> tierRules(WorkshopId id) {
        return sql.sql("select * from workshop_tier_rule where workshop_id = ? order by rule_no")
                .param(id.value())
                .query((row, _) -> new TierRule(
                        row.getString("cluster_name"), row.getString("filter_text"), row.getString("tier_name")))
                .list();
    }

    /// Stores a scenario in which only the prices or the compared architectures have changed. No verdict depends on
    /// them, so positions, rehearsals and records stay current.
    void saveWithinRevision(WorkshopId id, Scenario given) {
        sql.sql("update workshop set price_revision = price_revision + 1, scenario = ? where id = ?")
                .params(ScenarioText.of(given), id.value())
                .update();
    }

    /// Starts a new revision, which ends an injected failure. The caller has locked the workshop.
    void save(WorkshopId id, WorkshopAnswers answers) {
        EnvironmentOptions options = answers.options();
        sql.sql("""
                update workshop set revision = revision + 1, failure_kind = null, scenario = ?, cluster_name = ?,
                    include_powered_off = ?, second_site = ? where id = ?""")
                .params(
                        ScenarioText.of(answers.given()),
                        options.cluster(),
                        options.includePoweredOff(),
                        options.secondSite(),
                        id.value())
                .update();
        for (String table : List.of("workshop_cluster", "workshop_tier_rule")) {
            sql.sql("delete from " + table + " where workshop_id = ?")
                    .param(id.value())
                    .update();
        }
        answers.otherClusters()
                .forEach((name, own) -> sql.sql("""
                insert into workshop_cluster (workshop_id, cluster_name, second_site, scenario) values (?, ?, ?, ?)""")
                        .params(id.value(), name, own.secondSite(), ScenarioText.of(own.values()))
                        .update());
        for (int number = 0; number < answers.tierRules().size(); number++) {
            TierRule rule = answers.tierRules().get(number);
            sql.sql("""
                    insert into workshop_tier_rule (workshop_id, rule_no, cluster_name, filter_text, tier_name)
                    values (?, ?, ?, ?, ?)""")
                    .params(id.value(), number, rule.cluster(), rule.filter(), rule.tier())
                    .update();
        }
    }
}
