package io.faultline.ui.workshop;

import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.Facilitation;
import io.faultline.planning.workshop.WorkshopId;
import java.util.function.UnaryOperator;

/// One viewer's access to one workshop.
public record WorkshopContext(WorkshopId id, BrowserToken browser, boolean facilitating, WorkshopServices services) {

    public Facilitation facilitation() {
        return services.facilitation();
    }

    /// Drops the simulated failures of the inventory, which is about to be deleted.
    public void forgetSimulations() {
        services.workshops().inputs(id, browser).inventory().ifPresent(services.sweeps()::forget);
    }

    public void editScenario(UnaryOperator<Scenario> edit) {
        facilitation().editScenario(id, edit);
    }
}
