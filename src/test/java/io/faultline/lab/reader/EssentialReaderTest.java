package io.faultline.lab.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.source.ProblemException;
import io.faultline.testing.DraftLab;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class EssentialReaderTest {
    @Test
    void aGoalBelongsToItsChecks(@TempDir Path folder) {
        var scoring = draft(folder, "{ goal: Empty HV01., checks: [empty] }")
                .library()
                .lab(DraftLab.ID)
                .scoring();

        assertThat(scoring.goalsOf("empty"::equals)).containsExactly("Empty HV01.");
        assertThat(scoring.goalsOf("moved"::equals)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            { goal: Empty it., checks: [emty] }           | The check 'emty' is not known.
            { goal: Empty it., checks: [] }               | The goal has no checks.
            { goal: "Empty {{host}}.", checks: [empty] }  | A goal must be plain text
            { checks: [empty] }                           | goal
            { goal: Do no harm., checks: [unharmed] }     | The check 'unharmed' cannot be essential.
            """)
    void aMistakeIsReported(String outcome, String message, @TempDir Path folder) {
        DraftLab draft = draft(folder, outcome).with("lab.yaml", "points: 20", "points: 0");

        assertThatThrownBy(() -> draft.library().lab(DraftLab.ID))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(message);
    }

    private static DraftLab draft(Path folder, String outcome) {
        return DraftLab.in(folder).with("lab.yaml", "guards:", "essential: [" + outcome + "]\nguards:");
    }
}
