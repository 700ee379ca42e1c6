package io.faultline;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Vaadin interprets the keys of a JSON value that it sends to the browser, so a user's text must never be one. The
/// compiler supplies the types of the arguments, which class files do not keep for a variable argument list.
@NullMarked
@Tag("long")
class JavaScriptParametersTest {
    private static final Pattern SENDERS = Pattern.compile("executeJs|callJsFunction|setProperty(Json|Map|List|Bean)");
    private static final Set<String> PLAIN_TYPES =
            Set.of("java.lang.String", "boolean", "int", "long", "double", "com.vaadin.flow.dom.Element");

    @Test
    void onlyTextsNumbersAndElementsAreSent() throws IOException {
        List<JavaFileObject> sources = new ArrayList<>();
        try (var files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file);
                if (SENDERS.matcher(text).find()) {
                    sources.add(SimpleJavaFileObject.forSource(file.toUri(), text));
                }
            }
        }
        assertThat(sources).isNotEmpty();
        assertThat(findStructuredArguments(sources))
                .as("Send a JSON string, and parse it in the browser")
                .isEmpty();
    }

    @Test
    void jsonMapsBeansAndUnknownTypesAreFound() throws IOException {
        var source = SimpleJavaFileObject.forSource(URI.create("string:///Sample.java"), """
                record Sample(tools.jackson.databind.JsonNode json, java.util.Map<String, String> map, Object any) {
                    void send(com.vaadin.flow.dom.Element element) {
                        element.callJsFunction("f", json.toString(), 1, element, json);
                        element.executeJs("f($0, $1)", map, any);
                        element.setPropertyBean("p", this);
                    }
                }""");
        assertThat(findStructuredArguments(List.of(source)))
                .map(found -> found.replace("/Sample.java: ", ""))
                .containsExactly("json", "map", "any", "this");
    }

    private static List<String> findStructuredArguments(List<JavaFileObject> sources) throws IOException {
        var task = (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(null, null, null, List.of("-proc:none"), null, sources);
        var units = task.parse();
        task.analyze();
        List<String> found = new ArrayList<>();
        var scanner = new TreePathScanner<@Nullable Void, String>() {
            @Override
            public @Nullable Void visitMethodInvocation(MethodInvocationTree call, String file) {
                if (call.getMethodSelect() instanceof MemberSelectTree method
                        && SENDERS.matcher(method.getIdentifier()).matches()) {
                    for (var argument : call.getArguments()) {
                        if (!isPlain(Trees.instance(task), new TreePath(getCurrentPath(), argument))) {
                            found.add(file + ": " + argument);
                        }
                    }
                }
                return super.visitMethodInvocation(call, file);
            }
        };
        units.forEach(unit -> scanner.scan(unit, unit.getSourceFile().getName()));
        return found;
    }

    private static boolean isPlain(Trees trees, TreePath value) {
        return value.getLeaf() instanceof ConditionalExpressionTree choice
                ? isPlain(trees, new TreePath(value, choice.getTrueExpression()))
                        && isPlain(trees, new TreePath(value, choice.getFalseExpression()))
                : PLAIN_TYPES.contains(
                        String.valueOf(trees.getTypeMirror(value)).replaceAll("@\\S+ ", ""));
    }
}
