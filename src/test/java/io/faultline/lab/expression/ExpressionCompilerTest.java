package io.faultline.lab.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.types.SimpleType;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ExpressionCompilerTest {
    private static final Cel BASE = CelFactory.plannerCelBuilder().build();
    private static final String TEXT = "hosts > 2";

    @Test
    void equalVariablesShareAResult() {
        var first = new ExpressionCompiler(BASE, Map.of("hosts", SimpleType.INT)).compile(TEXT);

        assertThat(first.hasError()).isFalse();
        assertThat(new ExpressionCompiler(BASE, Map.of("hosts", SimpleType.INT)).compile(TEXT))
                .isSameAs(first);
    }

    @Test
    void aCachedResultDoesNotHideAWrongTypeOrAnUnknownName() {
        Cel withHosts = BASE.toCelBuilder().addVar("hosts", SimpleType.INT).build();
        assertThat(new ExpressionCompiler(BASE, Map.of("hosts", SimpleType.INT))
                        .compile(TEXT)
                        .hasError())
                .isFalse();
        assertThat(new ExpressionCompiler(withHosts, Map.of()).compile(TEXT).hasError())
                .isFalse();

        assertThat(new ExpressionCompiler(BASE, Map.of("hosts", SimpleType.STRING))
                        .compile(TEXT)
                        .getErrorString())
                .contains("no matching overload");
        assertThat(new ExpressionCompiler(BASE, Map.of()).compile(TEXT).getErrorString())
                .contains("undeclared reference to 'hosts'");
    }
}
