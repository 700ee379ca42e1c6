package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.WITNESS_KIND;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Need;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.QuantityParser;
import io.faultline.advisor.QuantityText;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.format.ExamplePolicies;
import io.faultline.advisor.format.OrganizationPolicyReader;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.workshop.StandardPolicy;
import io.faultline.planning.workshop.edit.PolicyProperties;
import io.faultline.planning.workshop.edit.ScenarioProperty;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.SavedText;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import io.faultline.spaces.Resiliency;
import io.faultline.typed.Typed;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.form.FileMessages;
import io.faultline.ui.advisor.form.SaveScenarioLink;
import io.faultline.ui.course.Question;
import io.faultline.ui.field.DateField;
import io.faultline.ui.field.FileButton;
import io.faultline.ui.rules.RuleLinks;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Edits the policy, the exceptions and the assessment date, by hand or from a policy file.
public final class PolicyDialog {

    private static final int MAX_MEGABYTES = 1;

    private final FlowState state;
    private final ScenarioBinder binder;
    private final FileMessages messages = new FileMessages();
    private final Div exceptions = Pieces.div("field-rows");

    PolicyDialog(FlowState state) {
        this.state = state;
        binder = new ScenarioBinder(state);
    }

    public static void open(FlowState state) {
        new PolicyDialog(state).show();
    }

    void show() {
        DateField date = binder.date("Assessment date", PolicyProperties.ASSESSMENT_DATE);
        date.setPlaceholder("Today");
        date.setVisible(state.inputs().standard().isEmpty());
        Div fields = Pieces.div(
                "field-grid",
                limit(
                        "Spare hosts",
                        PolicyProperties.SPARE_HOSTS,
                        OrganizationPolicyReader::spareHosts,
                        count -> "N+" + count,
                        List.of(1, 2, 3)),
                limit(
                        "Headroom for memory, CPU and storage",
                        PolicyProperties.HEADROOM,
                        OrganizationPolicyReader::headroomPercent,
                        percent -> percent + "%",
                        List.of(10, 20, 30)),
                limit(
                        "Maximum vCPUs per core",
                        PolicyProperties.VCPUS_PER_CORE,
                        OrganizationPolicyReader::vcpusPerCore,
                        ratio -> QuantityText.ratio(ratio) + ":1",
                        List.of(2.0, 4.0, 8.0)),
                binder.optionalSelect(
                        "Oldest allowed Windows Server",
                        PolicyProperties.OLDEST_WINDOWS,
                        "Any",
                        List.of(WindowsVersion.values()),
                        WindowsVersion::toString),
                limit(
                        "Minimum S2D nodes",
                        PolicyProperties.MINIMUM_S2D_NODES,
                        OrganizationPolicyReader::minimumS2dNodes,
                        String::valueOf,
                        List.of(3, 4, 5)),
                binder.quantity(
                        "Maximum round trip within a cluster",
                        PolicyProperties.MAXIMUM_ROUND_TRIP,
                        ScenarioField.ROUND_TRIP::type,
                        List.of("1 ms", "2 ms", "5 ms")),
                date,
                binder.name("Policy name", PolicyProperties.NAME));
        Div types = Pieces.div(
                "field-grid",
                binder.checkbox("Allow cloud services", PolicyProperties.ALLOW_CLOUD),
                binder.checkbox("Require a supported Windows Server", PolicyProperties.REQUIRE_SUPPORT),
                binder.checkboxes(
                        "Allowed types, if there is a witness (select none to allow any)",
                        PolicyProperties.WITNESS_TYPES,
                        List.of(Witness.Kind.values()),
                        WITNESS_KIND.type().formatter()),
                binder.checkboxes(
                        "Allowed resiliency types (select none to allow any)",
                        PolicyProperties.RESILIENCY_TYPES,
                        List.of(Resiliency.values()),
                        Resiliency::toString),
                binder.checkboxes(
                        "Preferred architectures (select none for the simplest)",
                        PolicyProperties.ARCHITECTURES,
                        List.of(StandardArchitecture.values()),
                        StandardArchitecture::title),
                binder.checkboxes(
                        "Forbidden architectures",
                        PolicyProperties.FORBIDDEN_ARCHITECTURES,
                        List.of(StandardArchitecture.values()),
                        StandardArchitecture::title));
        Div heading = Pieces.div(
                "flow-heading",
                Controls.hint("Every cluster and every design is checked against these limits."),
                files());
        exceptions.getElement().setAttribute("tabindex", "-1");
        state.observe(exceptions, () -> state.inputs().given().exemptions(), stored -> {
            exceptions.removeAll();
            stored.forEach(this::addException);
        });
        var top = new Div(heading, messages, exceptions);
        state.inputs().standard().map(this::serverPolicy).ifPresent(top::addComponentAsFirst);
        new FlowDialog(
                        "Policy",
                        top,
                        fields,
                        new H3("Required protection"),
                        situations(),
                        new H3("Platform and architectures"),
                        types,
                        new Paragraph(
                                new Span("For any other standard, "),
                                new Anchor("/help/rules/design-rules", "write a design rule", AnchorTarget.BLANK),
                                new Span(".")))
                .wide()
                .open();
    }

    private Div serverPolicy(StandardPolicy standard) {
        String name = standard.policy().name();
        UnorderedList terms = Controls.list(standard.policy().describe());
        standard.exemptionsFor(state.inputs().cluster())
                .forEach(exception -> terms.add(new ListItem(describe("Exception for ", exception))));
        var overridden = new Paragraph();
        state.observe(overridden, () -> {
            List<String> applied = state.inputs().governed().policy().describe();
            List<String> looser = state.inputs().given().policy().describe().stream()
                    .filter(term -> !applied.contains(term))
                    .toList();
            overridden.setText("It overrides these values of the scenario: " + String.join("; ", looser) + ".");
            overridden.setVisible(!looser.isEmpty());
        });
        return Pieces.div(
                "server-policy",
                new H3("This server's policy" + (name.isEmpty() ? "" : ": " + name)),
                terms,
                Controls.hint("It applies to every scenario. The fields below can only tighten it."),
                Pieces.in(overridden, "isolated"));
    }

    private Div files() {
        Div actions = Pieces.div("flow-row");
        if (state.canEdit()) {
            actions.add(Pieces.span("dim", "Examples:"));
            ExamplePolicies.ALL.forEach(
                    example -> actions.add(Controls.link(example.name(), () -> useExample(example))));
            actions.add(new FileButton(
                    "Open policy file",
                    MAX_MEGABYTES,
                    this::openFile,
                    reason -> messages.refuse("The file", List.of(reason))));
        }
        SaveScenarioLink save = SaveScenarioLink.ofPolicy(state.inputs().given());
        state.observe(save, () -> state.inputs().given(), save::setScenario);
        actions.add(save);
        return actions;
    }

    /// Asks first if the example would replace a policy that somebody entered.
    private void useExample(OrganizationPolicy example) {
        Runnable replace = () -> state.edit(latest -> latest.withPolicy(example))
                .ifPresent(reason -> messages.refuse(example.name(), List.of(reason)));
        OrganizationPolicy present = state.inputs().given().policy();
        if (present.describe().isEmpty() || ExamplePolicies.ALL.contains(present)) {
            replace.run();
        } else {
            new Question(
                            "Replace the policy?",
                            "The example replaces all limits. The exceptions stay.",
                            "Cancel",
                            "Replace",
                            replace)
                    .open();
        }
    }

    private Div situations() {
        var all = new Div();
        for (Need need : OrganizationPolicy.NEED_RULES.keySet()) {
            String title = ScenarioTerms.title(need);
            Div row =
                    Pieces.div("field-grid policy-situation", binder.checkbox(title, PolicyProperties.required(need)));
            if (need != Need.PLANNED_HOST_MAINTENANCE) {
                row.add(RequirementRow.duration(binder, title + ": highest RPO", PolicyProperties.rpo(need)));
            }
            row.add(RequirementRow.duration(binder, title + ": highest RTO", PolicyProperties.rto(need)));
            all.add(row);
        }
        return all;
    }

    void openFile(String name, byte[] content) {
        SavedText text = SavedText.of(content);
        try {
            OrganizationPolicyReader.PolicyFile file = OrganizationPolicyReader.read(name, text.text());
            state.edit(latest -> PolicyProperties.apply(latest, file))
                    .ifPresentOrElse(
                            reason -> messages.refuse(name, List.of(reason)),
                            () -> messages.confirm(name, text, List.of()));
        } catch (ProblemException invalid) {
            messages.refuse(
                    name, invalid.problems().stream().map(Problem::toString).toList());
        }
    }

    private void addException(RuleExemption exception) {
        var status = new ActionStatus();
        NativeButton remove = Controls.link("Remove", () -> {
            state.edit(latest -> latest.withExemptions(latest.exemptions().stream()
                            .filter(other -> !other.equals(exception))
                            .toList()))
                    .ifPresent(status::fail);
            exceptions.getElement().callJsFunction("focus");
        });
        remove.setAriaLabel("Remove the exception for " + subject(exception));
        remove.setVisible(state.canEdit());
        boolean ignored = state.inputs().enforcesStandard(exception.rule());
        Span text =
                describe(ignored ? "Ignored under the server's policy: exception for " : "Exception for ", exception);
        exceptions.add(new SettingRow(Pieces.in(text, "grow"), status, remove));
    }

    private static String subject(RuleExemption exception) {
        return exception.rule() + (exception.cluster().isEmpty() ? "" : " on " + exception.cluster());
    }

    private static Span describe(String lead, RuleExemption exception) {
        String text = lead
                + subject(exception)
                + exception.expires().map(date -> ", valid through " + date).orElse("")
                + (exception.reason().isEmpty() ? "" : ": " + exception.reason());
        return RuleLinks.inText(text, exception.rule());
    }

    private <T> TextField limit(
            String label,
            ScenarioProperty<Optional<T>> property,
            Function<YamlNode, Optional<T>> reader,
            Function<T, String> formatter,
            List<T> common) {
        TextField field = binder.text(
                label,
                property,
                text -> parse(text, reader),
                formatter,
                common.stream().map(formatter).toList());
        field.setPlaceholder("e.g. " + formatter.apply(common.get(1)));
        return field;
    }

    /// Uses the reader of policy files, so that both accept the same values.
    private static <T> Typed<T> parse(String text, Function<YamlNode, Optional<T>> reader) {
        try {
            return new Typed.Read<>(
                    Yaml.read("the form", ScenarioText.quoted(text), reader).orElseThrow());
        } catch (ProblemException invalid) {
            return new Typed.Unclear<>(QuantityParser.quote(text) + " is not valid. "
                    + invalid.problems().getFirst().maybe());
        }
    }
}
