package io.faultline.planning.search.remedy;

import static io.faultline.advisor.ScenarioField.NEW_HOSTS;

import io.faultline.advisor.Piece;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ProductLimit;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.result.verdict.Change;
import java.util.List;

/// Chooses the processor of new hosts.
final class ProcessorRemedies {

    private ProcessorRemedies() {}

    /// Returns the change from a discontinued generation to the newest of its vendor, unless the user named one.
    static List<Change> currentGeneration(CheckContext context) {
        Processor.Discontinued discontinued = context.limit(ProductLimit.DISCONTINUED_PROCESSORS);
        return context.design.hosts().stream()
                .filter(host -> host.isNew() && !context.values.isStated(NEW_HOSTS))
                .flatMap(host -> discontinued.successorOf(host.processor()).stream())
                .limit(1)
                .map(current -> Change.of(
                        Piece.SETTING,
                        "Order the new hosts with " + current.words() + " processors",
                        NEW_HOSTS,
                        ProcessorName.of(current)))
                .toList();
    }
}
