package io.faultline.planning.report;

import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Silenced;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Writes what the signed results rest on, and what they leave out.
record BasisSection(DesignResult design, Optional<EnvironmentFindings> findings) {

    void write(SectionWriter out) {
        out.section("Basis");
        out.prose((EvidenceText.basis(design.scenario())
                        + compliance()
                        + findings.map(BasisSection::source).orElse(""))
                .strip());
        out.bullets(exceptions());
        findings.map(EnvironmentFindings::clusterWarnings).ifPresent(out::prose);
        String unchecked = EvidenceText.subjects(design.checks(CheckOutcome.NOT_CHECKED).stream()
                .filter(check -> !design.scenario().off().contains(check.rule()))
                .toList());
        out.prose(new DesignAssumptions(design)
                        .sentence()
                        .map(assumed -> assumed + " ")
                        .orElse("")
                + (unchecked.isEmpty() ? "" : "Not checked: " + unchecked + ". ")
                + "Nothing was tested on real hosts.");
    }

    private String compliance() {
        return design.compliance().rows().isEmpty()
                ? ""
                : " Compliance: " + design.compliance().summary() + ".";
    }

    /// Names the rules by their titles. The full appendix has their IDs.
    private List<String> exceptions() {
        return Stream.concat(
                        design.scenario().exemptions().stream().map(this::exception),
                        design.advice().replacements().stream()
                                .map(rule -> "The custom rule “" + rule.customTitle() + "” replaces a standard rule."))
                .toList();
    }

    private String exception(RuleExemption exemption) {
        String reason = exemption.reason().isEmpty() ? ". No reason is recorded." : ". Reason: " + exemption.reason();
        if (!design.scenario().off().contains(exemption.rule())) {
            return "A rule applies again; its exception expired on "
                    + exemption.expires().orElseThrow() + reason;
        }
        String title = design.advice().silenced().stream()
                .filter(rule ->
                        rule.rule().equals(exemption.rule()) && !rule.title().isEmpty())
                .map(Silenced::title)
                .findFirst()
                .orElse(exemption.rule());
        return "Exception: the rule “" + title + "” is disabled"
                + exemption.expires().map(date -> " until " + date).orElse("") + reason;
    }

    private static String source(EnvironmentFindings found) {
        int warnings = found.importWarnings().size();
        return " " + InventoryText.source(found)
                + (warnings == 0 ? "" : " " + Plural.of(warnings, "import warning") + ".")
                + found.environment()
                        .capacityNotice()
                        .map(notice -> " " + notice)
                        .orElse("");
    }
}
