package io.faultline.ui.environment;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The VMs that one failure interrupts, a page at a time, and the commands that replay it.
final class VmOutcomePane extends Div {

    static final int PAGE_SIZE = 25;

    private static final int COMMANDS_SHOWN = 50;

    enum OutcomeFilter {
        ALL("All", _ -> true),
        LOST("Does not return", VmOutcome::isLost),
        MISSED("Misses its target", vm -> vm.target() == VmOutcome.Target.MISSED),
        RECOVERED("Returns", VmOutcome::isRecovered),
        NOT_SIMULATED("Not simulated", vm -> !vm.simulated());

        private final String title;

        @SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
        private final Predicate<VmOutcome> includes;

        OutcomeFilter(String title, Predicate<VmOutcome> includes) {
            this.title = title;
            this.includes = includes;
        }
    }

    private final FailureResult result;
    private final TextField search = new TextField("VM, group or host");
    private final Map<OutcomeFilter, NativeButton> outcomeButtons = new EnumMap<>(OutcomeFilter.class);
    private final NativeTable table = Tables.table(
            "vm-outcomes", List.of("VM", "Group", "Returns after", "On host", "Data loss", "Target", "Reason"));
    private final Span position = new Span();
    private final NativeButton previous = Tables.button("Previous", () -> turn(-1));
    private final NativeButton next = Tables.button("Next", () -> turn(1));
    private List<VmOutcome> matching = List.of();
    private OutcomeFilter outcome = OutcomeFilter.ALL;
    private int page;

    VmOutcomePane(AnalysisSubject subject, FailureResult result, Optional<Runnable> openInSandbox, Runnable back) {
        this.result = result;
        NativeButton all = Tables.button("Back to all failures", back);
        Div actions = Pieces.div("vm-filters", all);
        openInSandbox.ifPresent(open -> actions.add(Tables.button("Replay in sandbox", open)));
        all.focus();
        Div content = Pieces.div(
                "failure-details",
                Pieces.div("section-head", new H2(result.failure().title()), actions),
                Pieces.span(
                        "subject-caption",
                        subject.name() + " (" + subject.caption()
                                + "), in one simulated run. A design's card has the worst case."),
                Pieces.div("signed subject-title", ResultTone.of(result).sign(), new Span(result.summary())));
        if (!result.note().isEmpty()) {
            content.add(Pieces.in(new Paragraph(result.note()), "explanation"));
        }
        if (!result.interrupted().isEmpty()) {
            content.add(filters(), Tables.scrolling("Interrupted VMs", table));
            select(OutcomeFilter.ALL);
        }
        content.add(new NativeDetails("Commands", new Pre(commands())));
        add(content);
    }

    private Div filters() {
        search.setValueChangeMode(ValueChangeMode.LAZY);
        search.setClearButtonVisible(true);
        search.addValueChangeListener(_ -> filter());
        Div outcomes = Pieces.div("seg");
        outcomes.getElement().setAttribute("role", "group").setAttribute("aria-label", "Outcome");
        for (OutcomeFilter filter : OutcomeFilter.values()) {
            if (result.interrupted().stream().anyMatch(filter.includes)) {
                var button = new NativeButton(filter.title, _ -> select(filter));
                outcomeButtons.put(filter, button);
                outcomes.add(button);
            }
        }
        position.getElement().setAttribute("role", "status");
        return Pieces.div("vm-filters", search, outcomes, Pieces.div("vm-pages", position, previous, next));
    }

    private void select(OutcomeFilter selected) {
        outcome = selected;
        outcomeButtons.forEach((filter, button) ->
                button.getElement().setAttribute("aria-pressed", String.valueOf(filter == selected)));
        filter();
    }

    private void filter() {
        String text = search.getValue().strip().toLowerCase(Locale.ROOT);
        matching = result.interrupted().stream()
                .filter(outcome.includes)
                .filter(vm -> Stream.of(vm.vm(), vm.tier(), vm.host())
                        .anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(text)))
                .toList();
        turn(-page);
    }

    private void turn(int pages) {
        int last = Math.max(0, matching.size() - 1) / PAGE_SIZE;
        page = Math.clamp(page + pages, 0, last);
        int from = page * PAGE_SIZE;
        int to = Math.min(matching.size(), from + PAGE_SIZE);
        table.getBody().removeAllRows();
        matching.subList(from, to).forEach(this::addRow);
        position.setText(
                matching.isEmpty()
                        ? "No VM matches the filter."
                        : Units.count(from + 1) + " to " + Units.count(to) + " of "
                                + Plural.grouped(matching.size(), "VM"));
        // A disabled button would lose the keyboard focus.
        previous.getElement().setAttribute("aria-disabled", String.valueOf(page == 0));
        next.getElement().setAttribute("aria-disabled", String.valueOf(page == last));
        previous.setVisible(last > 0);
        next.setVisible(last > 0);
    }

    private void addRow(VmOutcome vm) {
        boolean back = vm.isRecovered();
        NativeTableRow row = table.getBody().addRow();
        row.add(Tables.heading("row", vm.vm()));
        Stream.of(
                        vm.tier(),
                        vm.simulated()
                                ? vm.recovery().map(VerdictText::measured).orElse("Does not return")
                                : "Not simulated",
                        back ? vm.host() : "",
                        !back ? "" : vm.dataLoss().isZero() ? "None" : VerdictText.measured(vm.dataLoss()),
                        switch (vm.target()) {
                            case NONE -> vm.simulated() ? "No target" : "Not simulated";
                            case MET -> "Met";
                            case MISSED -> "Missed";
                            case UNCONFIRMED -> "Not confirmed";
                        },
                        vm.reason())
                .forEach(text -> row.add(new NativeTableCell(text)));
        row.setClassName("missed", vm.isLost() || vm.target() == VmOutcome.Target.MISSED);
    }

    private String commands() {
        int more = result.commands().size() - COMMANDS_SHOWN;
        return result.commands().stream()
                        .limit(COMMANDS_SHOWN)
                        .map(command -> command.at() + "  " + command.text())
                        .collect(Collectors.joining("\n"))
                + (more > 0 ? "\n… and " + Units.count(more) + " more" : "");
    }
}
