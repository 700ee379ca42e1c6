package io.faultline.ui.advisor.answer;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.ui.advisor.simulation.RunPlayer;
import io.faultline.workbench.Errands;
import io.faultline.workshop.analysis.AnalysisQueue;
import java.time.LocalDate;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Holds the services of [AnswerPane].
public final class AnswerBody {

    /// What the answer needs from the application.
    ///
    /// @param executor runs the assessments
    /// @param ask  opens the answer to another scenario at a new address
    /// @param edit opens the form with a scenario
    /// @param today the assessment date of a scenario that states none
    public record Services(
            Advisor advisor,
            AnalysisQueue queue,
            Executor executor,
            Errands errands,
            RunPlayer player,
            Consumer<Scenario> ask,
            Consumer<Scenario> edit,
            LocalDate today) {}
}
