package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.EnvironmentFindings;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.Facilitation;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.Workshops;
import java.util.Optional;
import java.util.function.Function;

/// Freezes the record of one design of a workshop.
public record RecordWriter(Workshops workshops, Facilitation facilitation, WorkshopId id, RecordDraft draft) {

    /// Reveals the positions, writes the record with them, and returns its version.
    public int freeze(Optional<EnvironmentFindings> findings, Function<Workshop, DecisionNotes> notes) {
        facilitation.reveal(id);
        DecisionNotes said = notes.apply(workshops.find(id, BrowserToken.NONE).orElseThrow());
        UnitPrices prices = workshops.inputs(id, BrowserToken.NONE).given().prices();
        WorkshopDesigns designs = draft.designs();
        return facilitation.decide(
                id,
                designs.inputs().revision(),
                (designs.inputs().clusters().size() > 1 ? designs.inputs().cluster() + " · " : "")
                        + designs.labels().get(draft.index()),
                said,
                version -> draft.write(findings, prices, said.withVersion(version)));
    }
}
