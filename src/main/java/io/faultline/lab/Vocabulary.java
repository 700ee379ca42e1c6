package io.faultline.lab;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelSource;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.Program;
import io.faultline.lab.expression.ExpressionCompiler;
import io.faultline.lab.expression.ExpressionLimits;
import io.faultline.lab.view.ClusterConfigView;
import io.faultline.lab.view.HostHealthView;
import io.faultline.lab.view.LabView;
import io.faultline.lab.view.PoolView;
import io.faultline.lab.view.RecoveryPlanView;
import io.faultline.lab.view.ReplicaServerView;
import io.faultline.lab.view.ReplicationView;
import io.faultline.lab.view.SiteLineView;
import io.faultline.lab.view.UpdatingView;
import io.faultline.lab.view.VmConfigView;
import io.faultline.source.Nearest;
import io.faultline.source.Problem;
import io.faultline.source.YamlNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The names that an expression may use, with their types, and the compiler that holds it to them. CEL has no
/// loops without end, no input and no Java: what a lab says can be read and judged, and never run as code.
public final class Vocabulary {

    static final List<Class<?>> RECORDS = List.of(
            LabView.class,
            LabView.ClusterView.class,
            LabView.VotesView.class,
            LabView.WitnessView.class,
            LabView.NodeView.class,
            LabView.HostView.class,
            LabView.VmView.class,
            LabView.CsvView.class,
            HostHealthView.class,
            VmConfigView.class,
            ClusterConfigView.class,
            UpdatingView.class,
            PoolView.class,
            PoolView.DiskView.class,
            ReplicationView.class,
            RecoveryPlanView.class,
            RecoveryPlanView.FailoverJobView.class,
            ReplicaServerView.class,
            SiteLineView.class);
    private static final Pattern UNKNOWN = Pattern.compile("undeclared reference to '([^']+)'");
    private static final Pattern NO_FIELD = Pattern.compile("undefined field '([^']+)'");
    private static final Pattern OF_SITUATION = Pattern.compile("\\bsituation\\.(\\w+)");
    private static final Pattern SEEN = Pattern.compile("\\bseen\\.(\\w+)");

    private final ExpressionCompiler cel;
    private final TreeSet<String> names;
    private final LabOrigin origin;

    Vocabulary(ExpressionCompiler cel, TreeSet<String> names, LabOrigin origin) {
        this.cel = cel;
        this.names = names;
        this.origin = origin;
    }

    /// A condition; a problem is reported at the node.
    public Optional<Expression> condition(YamlNode at) {
        return compile(
                at, at.text(), Set.of(SimpleType.BOOL), "not true or false", "Add a comparison, such as == 'Up'.");
    }

    /// A figure; a problem is reported at the node.
    public Optional<Expression> number(YamlNode at) {
        return compile(
                at,
                at.text(),
                Set.of(SimpleType.DOUBLE, SimpleType.INT),
                "not a number",
                "Use a numeric field, or a function such as rto('SQL01').");
    }

    /// A text; a problem is reported at the node.
    public Optional<Expression> text(YamlNode at, String text) {
        return compile(
                at,
                text,
                Set.of(SimpleType.STRING),
                "not text",
                "Put a text literal in its own quotes inside the YAML quotes.");
    }

    /// Compiles a list of names, and reports a problem at the node.
    public Optional<Expression> names(YamlNode at) {
        return compile(
                at,
                at.text(),
                Set.of(ListType.create(SimpleType.STRING)),
                "not a list of names",
                "Use a list such as cluster.members or hosts.map(h, h).");
    }

    /// An expression of any type, as part of the text of a node.
    public Optional<Expression> part(YamlNode at, String text) {
        return compile(at, text, Set.of(), "", "");
    }

    /// An expression of our own.
    public Expression sound(String text) {
        return new Expression(text, this, () -> program(text));
    }

    private Program program(String text) {
        try {
            return cel.createProgram(cel.compile(text).getAst());
        } catch (CelValidationException | CelEvaluationException failure) {
            throw new IllegalStateException("The built-in expression '" + text + "' is not valid", failure);
        }
    }

    /// @param types that it may have; any when there are none
    private Optional<Expression> compile(YamlNode at, String text, Set<CelType> types, String otherwise, String maybe) {
        if (origin == LabOrigin.SHIPPED) {
            return Optional.of(sound(text));
        }
        CelValidationResult result = cel.compile(text);
        if (result.hasError()) {
            CelIssue first = result.getErrors().getFirst();
            at.report(Slip.in(at, text).orElseGet(() -> problem(at, text, first)));
            return Optional.empty();
        }
        try {
            CelAbstractSyntaxTree tree = result.getAst();
            CelType type = tree.getResultType();
            if (!types.isEmpty() && !types.contains(type)) {
                String what = types.contains(SimpleType.BOOL) ? "The condition '" : "The expression '";
                at.report(what + text + "' is " + type.name() + ", " + otherwise + ".", maybe);
                return Optional.empty();
            }
            Optional<String> tooCostly =
                    origin == LabOrigin.UPLOADED ? ExpressionLimits.findViolation(text, tree) : Optional.empty();
            if (tooCostly.isPresent()) {
                at.report(tooCostly.get(), "Simplify the expression.");
                return Optional.empty();
            }
            Program program = cel.createProgram(tree);
            return Optional.of(new Expression(text, this, () -> program));
        } catch (CelValidationException | CelEvaluationException failure) {
            at.report(
                    "The expression '" + text + "' cannot be used: " + failure.getMessage(),
                    "Simplify the expression.");
            return Optional.empty();
        }
    }

    private Problem problem(YamlNode at, String text, CelIssue issue) {
        String said = issue.getMessage();
        Matcher seen = SEEN.matcher(text);
        Matcher unknown = UNKNOWN.matcher(said);
        if (unknown.find()) {
            if (isOfSituation(unknown.group(1)) && names.stream().noneMatch(Advising.VALUES::contains)) {
                return Problem.at(
                                at.file(),
                                at.line(),
                                text,
                                "'" + text + "' refers to a scenario, but this step has none.")
                        .maybe("Add 'scenario: 1' to the step.");
            }
            Matcher situation = OF_SITUATION.matcher(text);
            if (unknown.group(1).equals(Advising.SITUATION) && situation.find()) {
                return Problem.unknown(at.file(), at.line(), "In '" + text + "', the name", situation.group(), names);
            }
            boolean ofEvent = unknown.group(1).equals("seen") && seen.find();
            String name = ofEvent ? "seen." + seen.group(1) : unknown.group(1);
            return Problem.unknown(at.file(), at.line(), "In '" + text + "', the name", name, names);
        }
        Matcher field = NO_FIELD.matcher(said);
        if (field.find()) {
            Set<String> known = fieldsAt(text, issue.getSourceLocation(), field.group(1));
            return Problem.unknown(at.file(), at.line(), "In '" + text + "', the field", field.group(1), known);
        }
        return Problem.at(at.file(), at.line(), text, "The expression '" + text + "' is not valid: " + said + ".")
                .maybe(
                        said.contains("no matching overload")
                                ? "Use the same type on both sides: put quotes around text, but not around numbers."
                                : Nearest.maybe(text, names));
    }

    private static boolean isOfSituation(String name) {
        return name.equals(Advising.SITUATION) || Advising.NAMES.contains(name);
    }

    /// Returns the fields of the record from which an unknown field is selected, or else those of all records.
    /// CEL does not name the record, so it is the largest one whose fields all compile in that place.
    private Set<String> fieldsAt(String text, CelSourceLocation dot, String unknown) {
        int offset = CelSource.newBuilder(text).build().getLocationOffset(dot).orElse(0);
        int start = text.indexOf(unknown, offset);
        if (start < 0) {
            return fields(RECORDS);
        }
        String before = text.substring(0, start);
        String after = text.substring(start + unknown.length());
        Predicate<String> compiles = name -> cel.compile(before + name + after).getErrors().stream()
                .noneMatch(error -> error.getSourceLocation().equals(dot)
                        && NO_FIELD.matcher(error.getMessage()).find());
        return RECORDS.stream()
                .map(type -> fields(List.of(type)))
                .filter(own -> !own.contains(unknown) && own.stream().allMatch(compiles))
                .max(Comparator.comparingInt(Set::size))
                .orElseGet(() -> fields(RECORDS));
    }

    static TreeSet<String> fields(List<Class<?>> records) {
        TreeSet<String> names = new TreeSet<>();
        records.forEach(type -> List.of(type.getRecordComponents()).forEach(field -> names.add(field.getName())));
        return names;
    }
}
