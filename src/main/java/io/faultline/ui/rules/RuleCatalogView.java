package io.faultline.ui.rules;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.advisor.Technology;
import io.faultline.advisor.history.RuleHistory;
import io.faultline.advisor.library.RuleCatalog;
import io.faultline.advisor.library.RuleCatalog.Entry;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.workshop.Controls;
import io.faultline.units.Plural;
import io.faultline.workbench.library.Advisors;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the server's rules, and shows the one that the address names.
@Route(value = RuleCatalogView.ROUTE + "/:id?", layout = MainLayout.class)
@StyleSheet("rule-catalog.css")
@AnonymousAllowed
class RuleCatalogView extends Div implements BeforeEnterObserver, HasDynamicTitle {
    static final String ROUTE = "rules";
    private static final int FIRST_RESULTS = 50;

    private final transient RuleLibrary library;
    private final transient RuleCatalog catalog;
    private final transient Visitor visitor;
    private final TextField words = new TextField("Word or ID");
    private final Select<Technology> technology;
    private final Select<String> topic;
    private final Paragraph count = Controls.hint("");
    private final UnorderedList results = Pieces.in(new UnorderedList(), "rule-results");
    private final NativeButton showAll = Controls.button("Show all", "", () -> showResults(Integer.MAX_VALUE));
    private final Section details = Pieces.section("rule-details");
    private String selected = "";

    RuleCatalogView(Advisors advisors, Visitor visitor) {
        this.visitor = visitor;
        library = advisors.current().library();
        catalog = new RuleCatalog(library);
        addClassName("rule-catalog");
        words.setPlaceholder("witness, DPO-005…");
        words.setClearButtonVisible(true);
        words.setValueChangeMode(ValueChangeMode.LAZY);
        words.addValueChangeListener(_ -> showResults(FIRST_RESULTS));
        technology = filter("Technology", List.of(Technology.values()), Technology::displayName);
        topic = filter("Topic", catalog.topics(), name -> name);
        count.getElement().setAttribute("role", "status");
        details.getElement().setAttribute("aria-label", "Selected rule").setAttribute("tabindex", "-1");
        Div list =
                Pieces.div("rule-list", Pieces.div("rule-filter", words, technology, topic), count, results, showAll);
        add(new H1("Rule catalog"), Pieces.div("rule-panes", list, details));
        showResults(FIRST_RESULTS);
    }

    private <T> Select<T> filter(String label, List<T> items, Function<T, String> name) {
        var select = new Select<T>();
        select.setLabel(label);
        select.setEmptySelectionAllowed(true);
        select.setEmptySelectionCaption("All");
        select.setItemLabelGenerator(item -> item == null ? "All" : name.apply(item));
        select.setItems(items);
        select.addValueChangeListener(_ -> showResults(FIRST_RESULTS));
        return select;
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        selected = event.getRouteParameters().get("id").orElse("").toUpperCase(Locale.ROOT);
        setClassName("with-rule", !selected.isEmpty());
        markSelected();
        details.removeAll();
        if (selected.isEmpty()) {
            details.add(Controls.hint("These Drools rules decide every verdict of the advisor. Select one to see its"
                    + " card, its source and its test cases."));
            return;
        }
        details.add(Pieces.in(new Anchor("/" + ROUTE, "‹ All rules"), "back"));
        catalog.find(selected).ifPresentOrElse(this::showRule, this::showMissing);
        if (isAttached()) {
            details.getElement().callJsFunction("focus");
        }
    }

    private void showRule(Entry entry) {
        String subjects = Stream.concat(
                        Stream.of(entry.rule().id(), entry.topic()),
                        entry.technologies().stream().map(Technology::displayName))
                .collect(Collectors.joining(" · "));
        details.add(Controls.hint(subjects), new H2(entry.rule().card().title()));
        entry.rule().supersededBy().ifPresent(this::showSuccessor);
        details.add(RuleDetails.body(entry.rule().card()), RuleDetails.source(entry.rule(), library, visitor, true));
    }

    private void showMissing() {
        Optional<String> successor = RuleHistory.successor(selected);
        details.add(new H2(successor.isPresent() ? "Rule " + selected + " was removed" : "Rule not found"));
        successor.ifPresentOrElse(
                this::showSuccessor,
                () -> details.add(new Paragraph("This server has no rule with that ID. Search for a word instead.")));
    }

    private void showSuccessor(String id) {
        details.add(new Paragraph(
                new Span("Designs are checked for this by "), new Anchor(RuleLinks.address(id), id), new Span(".")));
    }

    private void showResults(int limit) {
        List<Entry> found = catalog.search(words.getValue(), technology.getOptionalValue(), topic.getOptionalValue());
        count.setText(
                found.isEmpty()
                        ? "No rule matches. Try another word, or remove a filter."
                        : found.size() + " of " + Plural.of(catalog.entries().size(), "rule"));
        results.removeAll();
        found.stream()
                .limit(limit)
                .map(Entry::rule)
                .forEach(rule -> results.add(new ListItem(new Anchor(
                        RuleLinks.address(rule.id()),
                        Pieces.span("num", rule.id()),
                        new Span(rule.card().title())))));
        showAll.setVisible(found.size() > limit);
        if (limit > FIRST_RESULTS) {
            links().skip(FIRST_RESULTS).findFirst().ifPresent(Anchor::focus);
        }
        markSelected();
    }

    private Stream<Anchor> links() {
        return results.getChildren().flatMap(item -> item.getChildren().map(Anchor.class::cast));
    }

    private void markSelected() {
        links().forEach(link -> link.getElement()
                .setAttribute("aria-current", String.valueOf(link.getHref().equals(RuleLinks.address(selected)))));
    }

    @Override
    public String getPageTitle() {
        return catalog.find(selected).map(entry -> entry.rule().id() + " · ").orElse("") + "Rule catalog · Faultline";
    }
}
