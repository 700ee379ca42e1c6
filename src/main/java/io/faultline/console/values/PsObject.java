package io.faultline.console.values;

import io.faultline.console.budget.Budget;
import io.faultline.console.budget.ValueHolder;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.syntax.Span;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The `PSObject` member of an object, which describes its properties.
record PsObject(Row object) implements NetObject, ValueHolder {
    static final String SETTER = "set_value";

    /// Writes the value of a described property back to its object.
    private record Setter(Row owner) implements Row.ScriptMethod {
        @Override
        public @Nullable Object apply(Row property, List<@Nullable Object> arguments) {
            Object value = Objects.whole(arguments);
            owner.with(property.name(), value);
            property.with("Value", value);
            return null;
        }

        @Override
        public void visitValues(Consumer<@Nullable Object> visitor) {
            visitor.accept(owner);
        }
    }

    @Override
    public String typeName() {
        return "System.Management.Automation.PSObject";
    }

    @Override
    public Object property(String name, Span at) {
        if (!name.equals("properties")) {
            throw Faults.notModelled("PSObject." + name, at);
        }
        NamedList properties = new NamedList();
        properties.owner = object.kind() == Kind.SELECTED ? object : null;
        object.values().forEach((property, value) -> {
            Row described = Row.of(Kind.PROPERTY)
                    .with("MemberType", "NoteProperty")
                    .with("Name", property)
                    .with("Value", value);
            if (object.kind() == Kind.SELECTED) {
                described.addMethod(SETTER, new Setter(object));
            }
            properties.add(described);
        });
        return Budget.track(properties);
    }

    @Override
    public Object call(String method, List<@Nullable Object> arguments, Span at) {
        if (!method.equals("copy")) {
            throw Faults.notModelled("PSObject." + method, at);
        }
        Row copy = Row.of(object.kind());
        object.values().forEach(copy::with);
        return copy.known(object.known());
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(object);
    }

    @Override
    public String toString() {
        return Cells.expanded(object);
    }
}
