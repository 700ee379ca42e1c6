package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.StandardPolicy;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.WorkshopRefusedException;
import io.faultline.planning.workshop.WorkshopSelection;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.DesignSelection;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.planning.workshop.link.Seal;
import io.faultline.source.ProblemException;
import io.faultline.ui.advisor.element.EarlierDesignNotice;
import io.faultline.ui.advisor.element.Since;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.workshop.WorkshopContext;
import io.faultline.ui.workshop.WorkshopServices;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// The state of the Advisor, which is kept in the browser's address and nowhere else.
public final class LinkFlowState extends AbstractFlowState {

    private static final int MAX_REMEMBERED_ADDRESSES = 500;

    /// Keeps the step of the history entry. It runs again after a navigation, whose link may predate the last edit.
    private static final String REPLACE_ADDRESS = """
            removeEventListener('vaadin-router-location-changed', window.keepAdvisorAddress);
            window.keepAdvisorAddress = () => {
              if (!this.isConnected || !location.pathname.endsWith('/advisor')) return;
              const step = new URLSearchParams(location.search).get('step') ?? $1;
              const query = $0 + '&step=' + encodeURIComponent(step) + (step === $2 ? $3 : '');
              history.replaceState(history.state, '', 'advisor?' + query);
            };
            addEventListener('vaadin-router-location-changed', window.keepAdvisorAddress);
            window.keepAdvisorAddress()""";

    private final Asking.Answered opened;
    private final SequencedSet<Integer> ownAddresses = new LinkedHashSet<>();
    private final Div notices = new Div();
    private WorkshopInputs inputs;
    private WorkshopSelection selected;
    private boolean edited;
    private boolean forLab;

    public LinkFlowState(WorkshopServices services, Asking.Answered opened, String failure, boolean forLab) {
        super(services);
        this.forLab = forLab;
        this.opened = opened;
        inputs = WorkshopInputs.of(
                1,
                opened.scenario(),
                LocalTimes.ofBrowser().local(services.clock().instant()).toLocalDate(),
                standard());
        selected = new WorkshopSelection(
                opened.key().map(DesignKey::text).orElse(""),
                failure.length() > WorkshopSelection.LONGEST_FAILURE ? "" : failure,
                Optional.empty());
    }

    private Optional<StandardPolicy> standard() {
        return services().policy().find().filter(_ -> !forLab);
    }

    /// Returns whether this state wrote an address. Going back to such a step keeps the edits made since.
    public boolean wrote(QueryParameters query) {
        return query.getSingleParameter(Asking.STEP).isPresent()
                && ownAddresses.contains(query.excluding(Asking.STEP, Asking.WHAT_IF)
                        .getParameters()
                        .hashCode());
    }

    /// Reads the what-if page of an address that is about to be shown, also after the browser's Back or Forward.
    public void readWhatIf(QueryParameters query) {
        if (query.getSingleParameter(Asking.STEP).equals(Optional.of(FlowStep.WHAT_IF))) {
            selected =
                    selected.withWhatIf(query.getSingleParameter(Asking.WHAT_IF).flatMap(WhatIfSelection::parse));
        }
    }

    /// Returns what has changed since the link was shared.
    public Component notices() {
        return notices;
    }

    @Override
    public WorkshopInputs inputs() {
        return inputs;
    }

    @Override
    public boolean canEdit() {
        return true;
    }

    @Override
    public Optional<String> edit(UnaryOperator<Scenario> change) {
        Scenario before = inputs.given();
        Scenario after;
        try {
            after = change.apply(before);
            // Refuses a scenario whose link could not be opened again.
            ScenarioLink.read(ScenarioLink.of(after));
        } catch (ProblemException invalid) {
            return Optional.of(WorkshopInputs.describe(invalid));
        } catch (WorkshopRefusedException refused) {
            return Optional.ofNullable(refused.getMessage());
        }
        if (!after.equals(before)) {
            boolean onlyPrices = after.withPrices(before.prices()).equals(before);
            // The visitor may have started an assignment in another tab.
            forLab = forLab || services().isForLab(QueryParameters.empty());
            inputs = WorkshopInputs.of(inputs.revision() + (onlyPrices ? 0 : 1), after, inputs.today(), standard());
            save();
        }
        return Optional.empty();
    }

    @Override
    public Optional<String> change(Consumer<WorkshopContext> work) {
        return Optional.of("Create a workshop first.");
    }

    @Override
    WorkshopSelection selected() {
        return selected;
    }

    @Override
    void changeSelection(UnaryOperator<WorkshopSelection> change) {
        selected = change.apply(selected);
        save();
    }

    private void save() {
        edited = true;
        notices.removeAll();
        replaceAddress();
        update();
    }

    @Override
    void designsCalculated() {
        selection().filter(_ -> inputs.revision() == 1).ifPresent(first -> {
            Optional<Integer> found = DesignSelection.find(first.analysis(), opened);
            selected = selected.withDesign(keyOf(found.orElse(0)));
            if (found.isEmpty()) {
                notices.add(new EarlierDesignNotice());
            }
            opened.shared().ifPresent(seal -> notices.add(new Since(seal, first.advice())));
        });
        replaceAddress();
    }

    @Override
    void enter(String entered) {
        super.enter(entered);
        replaceAddress();
    }

    private void replaceAddress() {
        if (edited) {
            notices.getElement().executeJs(REPLACE_ADDRESS, query(), section(), FlowStep.WHAT_IF, whatIfParameter());
        }
    }

    @Override
    public String linkQuery() {
        return scenarioQuery() + Asking.labParameter(forLab);
    }

    private String scenarioQuery() {
        if (!isOutdated() && selection().isPresent()) {
            DesignSelection current = selection().orElseThrow();
            return Asking.query(inputs.given(), current, Seal.of(current.advice()));
        }
        Optional<DesignKey> key = Optional.of(selected.design())
                .filter(text -> !text.isEmpty() && !text.equals(RECOMMENDED))
                .map(DesignKey::parse);
        return Asking.query(
                edited ? new Asking.Answered(inputs.given(), Optional.empty(), Optional.empty(), key) : opened);
    }

    private String query() {
        String query = linkQuery()
                + Asking.parameter(Asking.FAILURE, Optional.of(failure()).filter(key -> !key.isEmpty()));
        ownAddresses.addLast(QueryParameters.fromString(query).getParameters().hashCode());
        if (ownAddresses.size() > MAX_REMEMBERED_ADDRESSES) {
            ownAddresses.removeFirst();
        }
        return query;
    }

    @Override
    String address(String target) {
        return "advisor?" + query() + "&" + Asking.STEP + "=" + target
                + (target.equals(FlowStep.WHAT_IF) ? whatIfParameter() : "");
    }

    private String whatIfParameter() {
        return Asking.parameter(Asking.WHAT_IF, selected.whatIf().map(WhatIfSelection::text));
    }

    @Override
    public void convertToWorkshop(String section) {
        new CreateWorkshopDialog(this, section).open();
    }

    @Override
    public void invite() {
        convertToWorkshop(FlowStep.of(section()).orElseThrow().segment() + "-invite");
    }
}
