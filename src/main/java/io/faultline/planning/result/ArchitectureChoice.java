package io.faultline.planning.result;

import io.faultline.advisor.Cost;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.ReasonKind;
import java.util.List;
import java.util.Optional;

/// Why a design is recommended or only an alternative.
///
/// @param qualifier what follows the name to tell the design from others of that architecture; may be empty
/// @param reason cites the deciding rule, if one decided
/// @param trace what the architecture rules report about the design
/// @param others for the recommendation, the architectures that have no design in the assessment; otherwise empty
public record ArchitectureChoice(
        String name, String qualifier, Check reason, List<Check> trace, List<OtherArchitecture> others, Role role) {

    /// Why a design is in the assessment.
    public enum Role {
        /// The rules prefer it. It is the first design, unless the scenario names another architecture.
        RECOMMENDED,
        /// The scenario lists its architecture under `compare`.
        ADDED,
        OTHER;

        public boolean isOf(DesignResult design) {
            return design.choice().filter(choice -> choice.role() == this).isPresent();
        }
    }

    public String label() {
        return name + qualifier;
    }

    /// Returns whether the user chose the architecture. The scenario of a sized design no longer says so.
    public boolean isNamed() {
        return reason.kind() == ReasonKind.NAMED;
    }

    /// An architecture that lost.
    ///
    /// @param best its best design; empty if it does not fit the scenario
    public record OtherArchitecture(
            ArchitectureName name, Check reason, List<Check> trace, Optional<BestDesign> best) {}

    /// The outline of a design that is not assessed in full. Listing its architecture under `compare` does that.
    ///
    /// @param purchases without the headroom that a full assessment adds
    /// @param meetsEverything whether no requirement is Unknown or Not met
    public record BestDesign(
            String title, Cost cost, List<Change> changes, List<BillLine> purchases, boolean meetsEverything) {}
}
