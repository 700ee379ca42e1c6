package io.faultline.console.cmdlet.pipe;

import io.faultline.console.Variables;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.syntax.Span;
import io.faultline.console.values.Faults;
import io.faultline.console.values.Members;
import io.faultline.console.values.Statics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Objects that a script makes, changes and holds against each other.
public final class ObjectCmdlets {
    private ObjectCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "New-Object",
                        Module.UTILITY,
                        "Creates an object, such as a PSObject, System.Collections.ArrayList or Hashtable.",
                        "New-Object PSObject -Property @{ Name = 'SQL01'; Limit = 5 }",
                        (Body.Query) ObjectCmdlets::made,
                        Parameter.of("TypeName", Names.OTHER, "Specifies the type of the object.")
                                .at(0)
                                .required(),
                        Parameter.expression("ArgumentList", "Specifies the arguments to pass to the constructor.")
                                .called("Args")
                                .at(1),
                        Parameter.expression("Property", "Specifies the properties of the object as a hashtable.")),
                Cmdlet.of(
                        "Add-Member",
                        Module.UTILITY,
                        "Adds a property to an object.",
                        "Get-VM | Add-Member -NotePropertyName Owner -NotePropertyValue Ann -PassThru",
                        (Body.Filter) ObjectCmdlets::added,
                        Parameter.expression(
                                        "MemberType",
                                        "Specifies the member type. This simulator supports NoteProperty, AliasProperty,  ScriptProperty and ScriptMethod.")
                                .called("Type")
                                .at(0),
                        Parameter.expression("Name", "Specifies the name of the property.")
                                .at(1),
                        Parameter.expression("Value", "Specifies the value of the property.")
                                .at(2),
                        Parameter.of("NotePropertyName", Names.OTHER, "Specifies the name of the note property."),
                        Parameter.expression("NotePropertyValue", "Specifies the value of the note property."),
                        Parameter.expression(
                                "NotePropertyMembers", "Specifies a hashtable of note property names and values."),
                        Parameter.expression(
                                "InputObject",
                                "Specifies the object to which the property is added. You can also pipe objects to this cmdlet."),
                        Parameter.flag("PassThru", "Returns the modified object."),
                        Parameter.flag("Force", "Overwrites an existing property that has the same name.")),
                Cmdlet.of(
                        "Compare-Object",
                        Module.UTILITY,
                        "Compares two sets of objects and returns the differences.",
                        "Compare-Object (Get-VM SQL*) (Get-VM) -Property Name",
                        (Body.Filter) ObjectCmdlets::compared,
                        Parameter.expression("ReferenceObject", "Specifies the objects to use as the reference.")
                                .at(0)
                                .required(),
                        Parameter.expression(
                                        "DifferenceObject",
                                        "Specifies the objects to compare with the reference. You can also pipe them.")
                                .at(1),
                        Parameter.expression("Property", "Specifies the properties to compare."),
                        Parameter.flag("CaseSensitive", "Distinguishes upper and lower case."),
                        Parameter.flag("PassThru", "Returns the differing objects themselves."),
                        Parameter.flag("IncludeEqual", "Includes the objects that are in both sets."),
                        Parameter.flag("ExcludeDifferent", "Returns only the objects that are in both sets.")));
    }

    private static Listing made(Call call) {
        Span at =
                new Span(call.where().line(), call.where().from(), call.where().to());
        Object made = Statics.made(call.text("TypeName").orElse(""), Objects.list(call.value("ArgumentList")), at);
        if (made instanceof Row row && call.value("Property") instanceof Map<?, ?> properties) {
            properties.forEach((name, value) -> row.with(Cells.text(name), value));
        }
        return Listing.of(List.of(Objects.row(made)));
    }

    private static Listing added(Call call, Listing input) {
        List<Row> rows = new ArrayList<>(input.rows());
        Objects.list(call.value("InputObject")).forEach(one -> rows.add(Objects.row(one)));
        String type = Cells.text(call.value("MemberType"));
        boolean typed = call.bound().containsKey("Value") || type.equalsIgnoreCase("NoteProperty");
        if (typed && !type.matches("(?i)|Note\\w*|AliasProperty|ScriptProperty|ScriptMethod")) {
            throw Faults.notModelled("The member type " + type, new Span("", 0, 0));
        }
        Object several = call.has("NotePropertyMembers") ? call.value("NotePropertyMembers") : call.value("MemberType");
        for (Row row : rows) {
            if (row.kind() == Kind.VALUE) {
                throw Faults.notModelled("Adding a member to a string, number or hashtable", new Span("", 0, 0));
            }
            if (several instanceof Map<?, ?> more) {
                more.forEach((name, value) -> add(call, row, Cells.text(name), value));
            }
            call.text("NotePropertyName").ifPresent(name -> add(call, row, name, call.value("NotePropertyValue")));
            if (type.equalsIgnoreCase("ScriptProperty") && call.value("Value") instanceof ScriptBlock getter) {
                add(
                        call,
                        row,
                        Cells.text(call.value("Name")),
                        new Row.Computed(new ScriptMember(call.variables(), getter)));
            } else if (type.equalsIgnoreCase("AliasProperty")) {
                add(
                        call,
                        row,
                        Cells.text(call.value("Name")),
                        new Row.Computed(new Alias(Cells.text(call.value("Value")))));
            } else if (type.equalsIgnoreCase("ScriptMethod") && call.value("Value") instanceof ScriptBlock body) {
                row.addMethod(Cells.text(call.value("Name")), new ScriptMember(call.variables(), body));
            } else if (call.bound().containsKey("Name")) { // `Add-Member Owner Ann` names no kind of member
                add(call, row, typed ? Cells.text(call.value("Name")) : type, call.value(typed ? "Value" : "Name"));
            }
        }
        return Listing.of(call.has("PassThru") ? rows : List.of(), input.errors());
    }

    private static void add(Call call, Row row, String name, @Nullable Object value) {
        String existing = row.kind() == Kind.SELECTED ? row.spelled(name) : null;
        if (existing != null && !call.has("Force")) {
            throw Faults.operator(
                    "MemberAlreadyExists",
                    "Cannot add a member with the name \"" + name
                            + "\" because a member with that name already exists.");
        }
        row.with(existing == null ? name : existing, value);
    }

    /// An alias property, which reads another property of its object.
    private record Alias(String target) implements Row.ScriptMethod {
        @Override
        public @Nullable Object apply(Row object, List<@Nullable Object> arguments) {
            return Budget.<@Nullable Object>recursive(() -> object.get(target));
        }

        @Override
        public void visitValues(Consumer<@Nullable Object> visitor) {
            visitor.accept(target);
        }
    }

    /// The code of a script property or method, which sees its object as `$this`.
    private record ScriptMember(Variables variables, ScriptBlock body) implements Row.ScriptMethod {
        @Override
        public @Nullable Object apply(Row object, List<@Nullable Object> arguments) {
            variables.enter(Map.of("this", object));
            try {
                return Objects.whole(body.call(arguments));
            } finally {
                variables.leave();
            }
        }

        @Override
        public void visitValues(Consumer<@Nullable Object> visitor) {
            visitor.accept(body);
        }
    }

    private static Listing compared(Call call, Listing input) {
        Object difference = input.rows().isEmpty()
                ? call.value("DifferenceObject")
                : input.rows().stream().map(Objects::value).toList();
        if (call.value("ReferenceObject") == null || difference == null) {
            throw Faults.operator(
                    "ParameterArgumentValidationErrorNullNotAllowed",
                    "Cannot bind argument to parameter 'ReferenceObject' or 'DifferenceObject' because it is null.");
        }
        List<@Nullable Object> first = Objects.list(call.value("ReferenceObject"));
        Map<String, Deque<Integer>> unmatched =
                call.has("CaseSensitive") ? new TreeMap<>() : new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 0; i < first.size(); i++) {
            unmatched
                    .computeIfAbsent(key(call, first.get(i)), _ -> new ArrayDeque<>(1))
                    .add(i);
        }
        List<Row> rows = new ArrayList<>();
        List<Row> added = new ArrayList<>();
        for (Object one : Objects.list(difference)) {
            Deque<Integer> places = unmatched.get(key(call, one));
            if (places != null && !places.isEmpty()) {
                Object equal = first.get(places.remove());
                if (call.has("IncludeEqual") || call.has("ExcludeDifferent")) {
                    rows.add(side(call, equal, "=="));
                }
            } else {
                added.add(side(call, one, "=>"));
            }
        }
        if (!call.has("ExcludeDifferent")) {
            rows.addAll(added);
            unmatched.values().stream()
                    .flatMap(Deque::stream)
                    .sorted()
                    .forEach(i -> rows.add(side(call, first.get(i), "<=")));
        }
        return Listing.of(rows);
    }

    /// What it is known by.
    private static String key(Call call, @Nullable Object one) {
        List<@Nullable Object> properties = Objects.list(call.value("Property"));
        String key = properties.isEmpty()
                ? Budget.track(Cells.text(one))
                : Budget.scoped(() -> Cells.joined(
                        properties,
                        "\n",
                        name -> Cells.text(Members.property(one, Cells.text(name), false, new Span("", 0, 0)))));
        Budget.work(10L + key.length());
        return key;
    }

    private static Row side(Call call, @Nullable Object one, String side) {
        if (call.has("PassThru")) {
            return one instanceof Row object ? object.with("SideIndicator", side) : Objects.row(one);
        }
        Row row = Row.of(Kind.SELECTED);
        List<@Nullable Object> properties = Objects.list(call.value("Property"));
        properties.forEach(
                name -> row.with(Cells.text(name), Members.property(one, Cells.text(name), false, new Span("", 0, 0))));
        return (properties.isEmpty() ? row.with("InputObject", one) : row).with("SideIndicator", side);
    }
}
