package io.faultline.ui.flows;

import org.junit.jupiter.api.Tag;
import org.springframework.context.ApplicationContext;

/// A test of the whole application without a browser that is part of a plain `test`.
@Tag("essential")
public abstract class BrowserlessFlow extends AbstractBrowserlessFlow {
    protected BrowserlessFlow(ApplicationContext beans) {
        super(beans);
    }
}
