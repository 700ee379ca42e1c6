package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.simulation.RandomScenarios;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
class ChangeKindTest {
    private static final Map<ChangeKind, List<PurchaseKind>> LINES = Map.of(
            ChangeKind.SITE,
            List.of(PurchaseKind.SECOND_SITE),
            ChangeKind.AZURE_SUBSCRIPTION,
            List.of(PurchaseKind.AZURE_ADOPTION),
            ChangeKind.LINK,
            List.of(PurchaseKind.WAN_LINK),
            ChangeKind.HOSTS,
            List.of(PurchaseKind.HOST),
            ChangeKind.HOST_PARTS,
            List.of(PurchaseKind.MEMORY, PurchaseKind.PROCESSOR, PurchaseKind.NETWORK_ADAPTER),
            ChangeKind.STORAGE,
            List.of(
                    PurchaseKind.STORAGE,
                    PurchaseKind.SHARED_STORAGE,
                    PurchaseKind.CAPACITY_DRIVE,
                    PurchaseKind.CACHE_DRIVE),
            ChangeKind.LICENSE,
            List.of(PurchaseKind.DATACENTER_LICENSE, PurchaseKind.STANDARD_LICENSE),
            ChangeKind.SECOND_INSTANCE,
            List.of(PurchaseKind.APPLICATION_INSTANCE));

    @Test
    void theWitnessAndTheVolumesPrecedeTheVmsAndSeedingFollowsThem() {
        assertThat(ChangeKind.VM_MIGRATION.prerequisites())
                .contains(ChangeKind.BACKUP_CHECK, ChangeKind.WITNESS, ChangeKind.VOLUMES);
        assertThat(List.of(ChangeKind.HOSTS, ChangeKind.WITNESS, ChangeKind.VM_MIGRATION, ChangeKind.SEEDING))
                .isSorted();
    }

    @Test
    void leavingSharedStorageIsWorkAndAddingItIsAPurchase() {
        assertThat(Change.of(Piece.SETTING, "", ScenarioField.SHARED_STORAGE, false)
                        .isOnBill())
                .isFalse();
        assertThat(Change.of(Piece.SHARED_STORAGE, "", ScenarioField.SHARED_STORAGE, true)
                        .isPurchase())
                .isTrue();
    }

    /// The record leaves such a change out of its conditions, so it would otherwise be stated nowhere.
    @Test
    @Tag("long")
    void aChangeThatIsSaidToBeOnTheBillHasALineThere() {
        List<String> unlisted = new ArrayList<>();
        // Seed 54 describes the hosts of a second site that does not exist yet.
        for (int seed : IntStream.concat(IntStream.rangeClosed(1, Sweep.of(15, 200)), IntStream.of(54))
                .toArray()) {
            for (DesignResult design : Assessments.ASSESSOR
                    .assess(Scenario.of("test.yaml", RandomScenarios.small(seed)))
                    .designs()) {
                List<PurchaseKind> billed = PurchaseList.of(design.design(), design.changes()).stream()
                        .map(BillLine::kind)
                        .toList();
                for (Change change : design.changes()) {
                    assertThat(change.kind()).as(change.text()).isNotEqualTo(ChangeKind.OTHER_SETTING);
                    if (change.isOnBill()
                            && Collections.disjoint(
                                    billed, LINES.getOrDefault(change.kind(), List.of(PurchaseKind.PROJECT)))) {
                        unlisted.add(seed + ": " + change.text());
                    }
                }
            }
        }
        assertThat(unlisted).isEmpty();
    }
}
