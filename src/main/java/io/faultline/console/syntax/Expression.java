package io.faultline.console.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What has a value.
public sealed interface Expression extends Link {
    /// An argument without quotes: a text, or a number for whoever takes one.
    record Word(String text, Span span) implements Expression {}

    /// A text in quotes, or a number.
    record Literal(Object value, Span span) implements Expression {}

    /// A text with values in it: `"$name is $($vm.State)"`
    record Expandable(List<Expression> parts, Span span) implements Expression {
        public Expandable {
            parts = List.copyOf(parts);
        }
    }

    /// `$name`, without the sign.
    record Variable(String name, Span span) implements Expression {}

    record Property(Expression of, String name, Span span) implements Expression {}

    /// `$vm.$name`, `$vm.'Name'`
    record Named(Expression of, Expression name, Span span) implements Expression {}

    record Index(Expression of, Expression at, Span span) implements Expression {}

    record Method(Expression of, String name, List<Expression> arguments, Span span) implements Expression {
        public Method {
            arguments = List.copyOf(arguments);
        }
    }

    /// `[math]::Round($size, 2)`
    record Static(String type, String name, List<Expression> arguments, Span span) implements Expression {
        public Static {
            arguments = List.copyOf(arguments);
        }
    }

    /// `'HV01', 'HV02'`
    record Many(List<Expression> values, Span span) implements Expression {
        public Many {
            values = List.copyOf(values);
        }
    }

    /// `[math]::PI`, and `[int]` where nothing is made one: its name is empty then.
    record Constant(String type, String name, Span span) implements Expression {}

    /// `(Get-VM)`, `($x = 5)`
    record Inner(Statement statement, Span span) implements Expression {}

    /// `$(…)`, and `@(…)`, which is a list in any case.
    record Outputs(Block block, boolean list, Span span) implements Expression {}

    /// `@{ Name = 'SQL01' }`
    record Hash(List<Entry> entries, Span span) implements Expression {
        public Hash {
            entries = List.copyOf(entries);
        }
    }

    /// One name of a hashtable, with what it stands for.
    record Entry(Expression key, Statement value) {}

    /// `{ $_.State -eq 'Up' }`
    record Code(Routine routine, Span span) implements Expression {}

    /// `-not $x`, `[int]$x`: a type stands in its brackets.
    record Unary(String operator, Expression operand, Span span) implements Expression {}

    record Binary(Expression left, String operator, Expression right, Span span) implements Expression {}

    /// `$up ? 'Up' : 'Down'`
    record Ternary(Expression condition, Expression then, Expression otherwise, Span span) implements Expression {}

    /// `$i++`, `++$i`
    ///
    /// @param first whether it is done before it is asked for
    record Step(Expression target, String operator, boolean first, Span span) implements Expression {}

    /// The one name that an expression is, if it is.
    static @Nullable String variable(Expression expression) {
        return expression instanceof Variable(String name, Span _) ? name : null;
    }
}
