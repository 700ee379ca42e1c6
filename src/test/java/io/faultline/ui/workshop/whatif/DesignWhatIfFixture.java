package io.faultline.ui.workshop.whatif;

import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ApplicationContext;

/// Opens and reads the what-if page of a design.
@NullMarked
abstract class DesignWhatIfFixture extends FlowFixture {

    static final String USE = "Use in this design";
    static final String BACK = "Back to options";

    DesignWhatIfFixture(ApplicationContext beans) {
        super(beans);
    }

    static SimulatedBrowser openProcessors(SimulatedBrowser browser) {
        return pressCell(browser, "CPU compatibility", 0);
    }

    static SimulatedBrowser openRecovery(SimulatedBrowser browser) {
        return pressCell(browser, "Site failure", 0);
    }

    static SimulatedBrowser openQuorum(SimulatedBrowser browser) {
        return pressCell(browser, "Quorum", 0);
    }

    static WhatIfValues values(SimulatedBrowser browser) {
        return state(browser).whatIf().map(WhatIfSelection::values).orElse(WhatIfValues.NONE);
    }

    /// Sets a value that the page takes from a list or from its picture.
    static SimulatedBrowser set(SimulatedBrowser browser, WhatIfOption option, String value) {
        WhatIfValues changed = values(browser).with(option, value);
        return act(browser, state -> state.setWhatIfValues(changed));
    }

    static String headline(SimulatedBrowser browser) {
        return String.join("", browser.texts(".what-if-headline h1"));
    }

    static String notice(SimulatedBrowser browser) {
        return String.join("", awaitDesigns(browser).texts(".applied-changes"));
    }
}
