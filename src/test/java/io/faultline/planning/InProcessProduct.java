package io.faultline.planning;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.audit.Customer;
import io.faultline.audit.Product;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.inventory.reader.InventoryFile;
import io.faultline.planning.inventory.reader.InventoryReader;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsJson;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.recovery.RecoveryQuestion;
import io.faultline.source.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Gives the audit the JSON of the command line, without the time that simulated runs and thresholds take.
@NullMarked
public final class InProcessProduct implements Product {
    /// Reads the files of a customer as `advise` does.
    public static Scenario scenario(Customer customer) {
        Scenario answers = Scenario.of("customer.yaml", customer.scenario());
        List<InventoryFile> files = customer.inventory().entrySet().stream()
                .map(file -> new InventoryFile(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8)))
                .toList();
        return files.isEmpty()
                ? answers
                : InventoryClusters.of(InventoryReader.read(files))
                        .environment(EnvironmentOptions.DEFAULT, answers)
                        .scenario();
    }

    @Override
    public JsonNode advise(Customer customer) {
        Assessment assessment = new Assessor(Advisor.shipped()).assess(scenario(customer));
        ObjectNode json = AssessmentJson.of(assessment);
        ArrayNode proofs = json.putArray("proofs");
        for (DesignResult design : assessment.designs()) {
            AssessmentJson.designAt(json, proofs.size())
                    .set("billOfMaterials", BillOfMaterialsJson.write(BillOfMaterials.of(design)));
            ObjectNode proof = proofs.addObject();
            try {
                proof.put("blueprint", DesignBlueprint.fabric(design.design()).text());
            } catch (ProblemException impossible) {
                proof.put("problem", impossible.getMessage());
            }
        }
        return json;
    }

    @Override
    public JsonNode recovery(Customer customer) {
        var question = new RecoveryQuestion();
        Scenario scenario = scenario(customer);
        return question.answer(question.valuesOf(scenario), new WhatIfRules(Advisor.shipped(), scenario))
                .json();
    }
}
