package io.faultline.ui.builder;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.blueprint.Blueprints;
import io.faultline.blueprint.Script;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.blueprint.edit.EnvironmentItem;
import io.faultline.blueprint.edit.InvalidEditException;
import io.faultline.blueprint.edit.ItemKind;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormValues;
import io.faultline.ui.lab.map.MapPreview;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class ItemFormsTest {

    static List<EnvironmentTemplate> templates() {
        return EnvironmentTemplate.ALL;
    }

    @ParameterizedTest
    @MethodSource("templates")
    void anUntouchedFormChangesNothingAndSuggestionsAreAccepted(EnvironmentTemplate template) {
        EnvironmentDocument document = template.document();
        for (ItemKind kind : ItemKind.values()) {
            for (EnvironmentItem item : document.items(kind)) {
                FormValues values = ItemForms.of(document, item).defaults();
                assertThat(values.errors()).isEmpty();
                assertThat(document.with(item, ItemFields.changes(values)).yaml())
                        .isEqualTo(document.yaml());
            }
            int count = document.names(kind).size();
            EnvironmentItem added = document.newItem(kind);
            assertThat(ItemForms.of(document, added).defaults().errors()).isEmpty();
            document = document.with(added, Map.of());
            assertThat(document.names(kind)).hasSize(count + 1);
        }
    }

    @Test
    void aFileShareGetsAFileServer() {
        var document = EnvironmentDocument.empty();
        EnvironmentItem item = document.newItem(ItemKind.VOLUME);
        FormValues values = ItemForms.of(document, item)
                .defaults()
                .enter("Type", "SMB file share")
                .enter("Size", "1.5 TB");

        assertThat(document.with(item, ItemFields.changes(values)).items(ItemKind.VOLUME))
                .extracting(ItemDescriptions::summary)
                .containsExactly("1536 GB · NTFS · SMB file share on FS1");
    }

    @Test
    void aRemovalNamesWhatElseIsLost() {
        var document = EnvironmentDocument.read("own", Blueprints.text("second-site"));
        EnvironmentItem turin = document.items(ItemKind.SITE).getLast();
        EnvironmentItem vm = document.items(ItemKind.VM).getFirst();

        assertThat(ItemDescriptions.alsoRemoved(turin, document, document.without(turin)))
                .containsExactly(
                        "the host HV02",
                        "the WAN link Lyon to Turin",
                        "the volume HV02-D",
                        "the VM DC02",
                        "the replication of SQL01, FILE01, WEB01");
        assertThat(ItemDescriptions.alsoRemoved(vm, document, document.without(vm)))
                .isEmpty();
    }

    /// Whatever the forms offer is either refused with a reason, or is stored as selected, drawn and
    /// simulated.
    @ParameterizedTest
    @MethodSource("templates")
    void randomEditsLeaveAnEnvironmentThatStarts(EnvironmentTemplate template) {
        var random = new Random(template.blueprint().hashCode());
        EnvironmentDocument document = template.document();
        int steps = Sweep.of(30, 200);
        int accepted = 0;
        for (int step = 0; step < steps; step++) {
            try {
                document = editRandomly(document, random);
                accepted++;
            } catch (InvalidEditException refused) {
                assertThat(refused.reason()).isNotBlank().doesNotContain(" key", "].");
            }
            assertThat(MapPreview.of(document.state()).hosts().keySet())
                    .containsExactlyInAnyOrderElementsOf(document.names(ItemKind.HOST));
            if (document.canStart()) {
                var run = Rehearsal.run(Script.read("own.yaml", document.yaml() + "script: [+1m]"));
                assertThat(run.state().clusters()).as(document.yaml()).allMatch(Cluster::up);
            }
        }
        assertThat(accepted).isGreaterThan(steps / 3);
    }

    private static EnvironmentDocument editRandomly(EnvironmentDocument document, Random random) {
        ItemKind kind = pick(List.of(ItemKind.values()), random);
        List<EnvironmentItem> items = document.items(kind);
        EnvironmentItem item = items.isEmpty() || random.nextInt(3) == 0 ? document.newItem(kind) : pick(items, random);
        if (!item.isNew() && random.nextInt(3) == 0) {
            return document.without(item);
        }
        FormValues values = ItemForms.of(document, item).defaults();
        for (FieldSpec<?> field : values.form().fields()) {
            List<FieldOption<?>> options =
                    values.options(field).stream().filter(FieldOption::enabled).toList();
            if (values.isVisible(field) && !options.isEmpty() && random.nextInt(3) == 0) {
                FieldOption<?> option = pick(options, random);
                values = values.enter(
                        field.key(),
                        option.value() instanceof Boolean ? String.valueOf(random.nextBoolean()) : option.label());
            } else if (field.key().equals("name") && random.nextInt(3) == 0) {
                values = values.enter("name", "N" + random.nextInt(1000));
            }
        }
        Map<String, String> changes = ItemFields.changes(values);
        EnvironmentDocument next = document.with(item, changes);
        assertThat(next.items(kind))
                .anySatisfy(saved -> assertThat(saved.values()).containsAllEntriesOf(changes));
        assertThat(next.names(ItemKind.VM))
                .hasSizeGreaterThanOrEqualTo(document.names(ItemKind.VM).size());
        return next;
    }

    private static <T> T pick(List<T> list, Random random) {
        return list.get(random.nextInt(list.size()));
    }
}
