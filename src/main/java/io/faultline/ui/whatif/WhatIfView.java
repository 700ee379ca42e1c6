package io.faultline.ui.whatif;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.router.AfterNavigationObserver;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouteAlias;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.source.Excerpt;
import io.faultline.ui.advisor.answer.ShareButton;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.exam.ScenarioExamBanners;
import io.faultline.ui.manual.link.ManualLink;
import io.faultline.ui.shell.HasHead;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.workshop.WorkshopServices;
import io.faultline.ui.workshop.flow.FlowMenuButton;
import org.jspecify.annotations.Nullable;

/// Shows a what-if page whose values are in the address. It needs no account.
@Route(value = "advisor/cpu", layout = MainLayout.class)
@RouteAlias(value = "advisor/quorum", layout = MainLayout.class)
@RouteAlias(value = "advisor/recovery", layout = MainLayout.class)
@AnonymousAllowed
@StyleSheet("flow.css")
public class WhatIfView extends Div implements BeforeEnterObserver, AfterNavigationObserver, HasDynamicTitle, HasHead {

    /// Skipped if the user has left the page while the change was on its way.
    private static final String REPLACE_ADDRESS =
            "if (location.pathname === $0.split('?')[0]) history.replaceState(history.state, '', $0)";

    private final WorkshopServices services;
    private final ScenarioExamBanners banners;
    private final WhatIfTabs tabs = new WhatIfTabs();
    private final ManualLink manual = new ManualLink();
    private WhatIfTopic topic = WhatIfTopic.CPU;
    private String address = "";
    private @Nullable WhatIfPage<?> page;

    WhatIfView(WorkshopServices services, ScenarioExamBanners banners) {
        this.services = services;
        this.banners = banners;
        addClassNames("advisor", "flow");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        topic = WhatIfTopic.findByKey(event.getLocation().getSegments().get(1)).orElseThrow();
        var parameters =
                new WhatIfValues(event.getLocation().getQueryParameters().getParameters());
        var host = new LinkHost(topic, parameters, services);
        address = host.address();
        manual.setSection("what-if#" + topic.manualAnchor());
        removeAll();
        banners.addTo(this);
        if (!host.unknown().isEmpty()) {
            add(Pieces.div(
                    "since",
                    new Span("Unknown or repeated, and therefore ignored in this link: "
                            + Excerpt.of(String.join(", ", host.unknown())) + ".")));
        }
        page = WhatIfPages.create(topic, host);
        host.observe(page, () -> {
            if (!host.address().equals(address)) {
                address = host.address();
                getElement().executeJs(REPLACE_ADDRESS, address);
            }
            tabs.setCurrent(topic, address);
        });
        add(page);
    }

    @Override
    public void afterNavigation(AfterNavigationEvent event) {
        if (page != null && WhatIfPage.asksForSimulation(event.getLocation())) {
            getElement().executeJs(REPLACE_ADDRESS, address);
            page.simulate();
        }
    }

    @Override
    public String getPageTitle() {
        return topic.title() + " · Faultline";
    }

    @Override
    public Component head() {
        var share = ShareButton.ofQuestion(() -> address);
        return Pieces.div(
                "flow-header",
                Pieces.span("flow-name", "Advisor"),
                tabs,
                Pieces.div("flow-row", share, manual, new FlowMenuButton()));
    }

    @Override
    public Component act() {
        return new Div();
    }
}
