package io.faultline.planning;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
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
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.diagram.UntargetedRecovery;
import io.faultline.planning.result.failure.FailureImpact.StoppedVm;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.planning.simulation.sweep.DesignSimulation;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.recovery.RecoveryQuestion;
import io.faultline.source.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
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
    public List<Failure> failures(Customer customer) {
        DesignResult design =
                new Assessor(Advisor.shipped()).assess(scenario(customer)).recommended();
        var simulation = new DesignSimulation(design, ProductLimits.shipped());
        List<Failure> failures = new ArrayList<>();
        for (FailedPart part : FailedPart.values()) {
            if (part != FailedPart.NONE
                    && part.need().flatMap(design::requirement).isEmpty()) {
                while (simulation.isOpen(part)) {
                    simulation.step(part);
                }
                failure(simulation.design(), part).ifPresent(failures::add);
            }
        }
        return failures;
    }

    private static Optional<Failure> failure(DesignResult design, FailedPart part) {
        Map<String, String> hosts = part.kind().flatMap(design::impact).stream()
                .flatMap(impact -> impact.stopped().stream())
                .filter(vm -> !vm.host().isEmpty())
                .collect(Collectors.toMap(StoppedVm::name, StoppedVm::host));
        return part.need()
                .flatMap(design::requirement)
                .map(RequirementSummary::rto)
                .orElseGet(() -> part.kind()
                        .flatMap(design::impact)
                        .flatMap(impact -> new UntargetedRecovery(design, impact).rto()))
                .map(RecoveryFigure::value)
                .filter(_ -> !hosts.isEmpty())
                .map(rto -> new Failure(part.title(), (double) rto.toSeconds(), hosts));
    }

    @Override
    public JsonNode recovery(Customer customer) {
        var question = new RecoveryQuestion();
        Scenario scenario = scenario(customer);
        return question.answer(question.valuesOf(scenario), new WhatIfRules(Advisor.shipped(), scenario))
                .json();
    }
}
