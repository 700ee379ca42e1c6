package io.faultline.ui.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FormValuesTest {
    private static final FieldSpec<String> NAME =
            FormFields.text("name", "Name").withDefault("VM1");
    private static final FieldSpec<Integer> COUNT =
            FormFields.integer("count", "Count", 1, 4).withDefault(3);

    @Test
    void aDefaultFollowsOtherFieldsUntilItIsEdited() {
        FieldSpec<String> disk = FormFields.text("disk", "Disk").defaultFrom(values -> values.get(NAME) + ".vhdx");
        FormValues values = FormSpec.of(NAME, disk).defaults().enter("Name", " SQL ");
        assertThat(values.get(disk)).isEqualTo("SQL.vhdx");
        assertThat(values.enter("Disk", "own.vhdx").enter("Name", "WEB").get(disk))
                .isEqualTo("own.vhdx");
    }

    @Test
    void aHiddenFieldHasItsDefaultAndKeepsItsInputForLater() {
        FieldSpec<Boolean> more = FormFields.checkBox("more", "More").withDefault(true);
        FormValues hidden = FormSpec.of(more, COUNT.visibleWhen(values -> values.get(more)))
                .defaults()
                .enter("Count", "9")
                .enter("More", "false");
        assertThat(hidden.errors()).isEmpty();
        assertThat(hidden.get(COUNT)).isEqualTo(3);
        assertThat(hidden.with(more, true).errors())
                .containsExactly(FormError.at(COUNT, "“9” is not between 1 and 4."));
    }

    @Test
    void aSelectionNeverContainsAnOptionThatIsNoLongerOffered() {
        Function<FormValues, List<FieldOption<Integer>>> options = values -> Stream.of(1, 2, 3)
                .map(number ->
                        FieldOption.of(number, "HV" + number).disabledBecause(number > values.get(COUNT) ? "Down" : ""))
                .toList();
        FieldSpec<Integer> owner = FormFields.choice("owner", "Owner", options).withDefault(2);
        FieldSpec<List<Integer>> nodes = FormFields.multiChoice("nodes", "Nodes", options);
        FormValues values = FormSpec.of(COUNT, owner, nodes)
                .defaults()
                .enter("Owner", "HV3")
                .enter("Nodes", "HV3", "HV2");
        assertThat(values.get(owner)).isEqualTo(3);
        assertThat(values.get(nodes)).containsExactly(2, 3);
        assertThat(values.with(COUNT, 2).get(owner)).isEqualTo(2);
        assertThat(values.with(COUNT, 1).get(owner)).isEqualTo(1);
        assertThat(values.with(COUNT, 1).errorSummary()).contains("Nodes: Select at least one.");
    }

    @Test
    void checksWaitForTheFieldsThatTheyRead() {
        FormValues start = FormSpec.of(NAME, COUNT)
                .check(
                        NAME,
                        values -> Optional.of("Too long.")
                                .filter(_ -> values.get(NAME).length() > values.get(COUNT)))
                .check(values -> Optional.of("Even.").filter(_ -> values.get(COUNT) % 2 == 0))
                .defaults();
        assertThat(start.errors()).isEmpty();
        assertThat(start.enter("Count", "x").errors())
                .extracting(FormError::key)
                .containsExactly("count");
        assertThat(start.with(COUNT, 2).errors()).containsExactly(FormError.at(NAME, "Too long."));
        assertThat(start.with(COUNT, 4).errors()).containsExactly(FormError.general("Even."));
    }

    @Test
    void quantitiesReadTheirOwnTextAndRequireAUnit() {
        assertQuantity(FormFields.size("q", "Size"), "1.5 GB", 1536L << 20);
        assertQuantity(FormFields.bitRate("q", "Speed"), "25 GbE", 25_000_000_000L);
        assertQuantity(FormFields.byteRate("q", "Rate"), "14 MB/s", 14L << 20);
        assertQuantity(FormFields.duration("q", "Time"), "1 h 30 min", Duration.ofMinutes(90));
    }

    @Test
    void blankOversizedAndMultiLineNamesAreRejected() {
        for (String text : List.of(" ", "x".repeat(1_001), "a\nb")) {
            assertThat(FormSpec.of(NAME).defaults().enter("Name", text).isValid())
                    .isFalse();
        }
    }

    @Test
    void optionalFieldsMayBeBlank() {
        FormValues blank = FormSpec.of(NAME.optional(), COUNT.optional())
                .defaults()
                .enter("Name", "")
                .enter("Count", "");
        assertThat(blank.errors()).isEmpty();
        assertThat(blank.get(NAME)).isEmpty();
        assertThat(blank.find(COUNT)).isEmpty();
    }

    @Test
    void keysAreUnique() {
        assertThatThrownBy(() -> FormSpec.of(NAME, NAME.optional())).hasMessageContaining("'name'");
    }

    private static <T> void assertQuantity(FieldSpec<T> field, String text, T value) {
        FormValues values = FormSpec.of(field.withDefault(value)).defaults();
        assertThat(values.get(field)).isEqualTo(value);
        assertThat(values.enter("q", text).get(field)).isEqualTo(value);
        assertThat(values.enter("q", "8").errorSummary().orElseThrow()).contains("such as");
    }
}
