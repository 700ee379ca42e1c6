package io.faultline.ui.whatif;

import com.vaadin.flow.component.Component;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.ui.workshop.WorkshopServices;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Keeps the values of a what-if page: in the link, or beside a design.
public interface WhatIfHost {

    WhatIfValues values();

    /// Replaces the values, also with invalid ones, and then calls the listeners.
    void setValues(WhatIfValues values);

    WhatIfRules rules();

    /// Returns how to disable a rule; empty if the viewer cannot.
    Optional<Consumer<String>> ruleDisabler();

    /// Returns how to enable a disabled rule again; empty if the viewer cannot.
    default Optional<Consumer<String>> ruleEnabler() {
        return Optional.empty();
    }

    /// Returns the address at which this page opens again after signing in, with the leading slash.
    String address();

    WorkshopServices services();

    /// Calls a listener when its owner is attached, and after every change until it is detached.
    void observe(Component owner, Runnable listener);

    default CompletableFuture<AttemptId> openSandbox(Prepared prepared) {
        return services().workbench().open(prepared);
    }

    /// Returns buttons for the footer. It is called once.
    default List<Component> actions() {
        return List.of();
    }
}
