package io.faultline.planning.workshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.AccountRoom;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.Told;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.gate.TestGates;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.ListedVm;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.environment.Tiers;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.workshop.analysis.DesignCalculator;
import io.faultline.planning.workshop.analysis.ScenarioAnalyses;
import io.faultline.planning.workshop.analysis.SimulationQueue;
import io.faultline.workbench.BenchRoom;
import io.faultline.workbench.library.Advisors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Answers per cluster, and what a second import keeps of them.
@Tag("database")
@Tag("long")
class ClusterAnswersTest {

    private static final InventoryVm SQL1 = vm("sql1", "p1", "1");
    private static final InventoryVm SQL2 = vm("sql2", "p2", "2");
    private static final InventoryVm WEB = vm("web", "p1", "3");
    private static final InventoryVm REMOTE = vm("sql-dr", "d1", "4");
    private static final TierRule RULE = new TierRule("Prod", "sql", "Gold");

    private final AccountRoom accounts = new AccountRoom();
    private final WorkshopServicesFixture services = new WorkshopServicesFixture(accounts);
    private final Facilitation facilitation = services.facilitation;
    private final WorkshopId id;

    ClusterAnswersTest() {
        accounts.actAs(accounts.guests.create());
        id = facilitation.create("Two sites");
        facilitation.importInventory(id, sites("Prod", SQL1, SQL2, WEB, REMOTE));
        facilitation.editScenario(
                id, given -> Tiers.save(given.with("witness", "yes"), "", "Gold", List.of(), Answer.of(1L << 20)));
        facilitation.addTierRule(id, RULE);
    }

    @AfterEach
    void signOut() {
        accounts.actAsNobody();
    }

    @Test
    void theAssumptionsOfEachClusterFollowAReloadedRuleFolder(@TempDir Path folder) throws IOException {
        var advisors = new Advisors(Optional.of(folder), Runnable::run, accounts.clock);
        var workbench = new BenchRoom(accounts, new WorkshopsTest.SeesEveryone(), LabLibrary.shipped()).workbench;
        var store = new WorkshopStore(
                accounts.database.sql(),
                accounts.database.transactions(),
                services.changes,
                ChangeFeed.NONE,
                accounts.clock,
                workbench,
                advisors,
                new ServerPolicy(Optional.empty(), advisors, workbench));
        var header = store.workshops().find(id).orElseThrow();
        assertThat(store.inputs(header).environment().orElseThrow().assumptions())
                .contains("Each VM is assumed to boot in 45 s.");

        Files.writeString(
                folder.resolve("limits.yaml"),
                "format: faultline/limits/1\nlimits:\n  guestBoot: { value: 50s, chosen: Measured. }\n");
        advisors.look();

        WorkshopInputs reloaded = store.inputs(header);
        assertThat(reloaded.clusterNames())
                .hasSize(2)
                .allSatisfy(name -> assertThat(reloaded.forCluster(name)
                                .environment()
                                .orElseThrow()
                                .assumptions())
                        .contains("Each VM is assumed to boot in 50 s."));
    }

    @Test
    void eachClusterHasItsOwnAnswersTargetAndSecondSite() {
        var target = Scenario.of("target", "format: faultline/scenario/1\nneeds: {}\ntarget: { strategy: replace }")
                .target();
        facilitation.editScenario(id, given -> given.with("writes", "50MB/s").withTarget(target));
        facilitation.setOptions(id, new EnvironmentOptions("Prod", false, "DR"));
        Scenario prod = inputs().given();

        select("DR");
        assertThat(inputs().given().have()).isEqualTo(Holdings.NEW);
        assertThat(inputs().given().target()).isEqualTo(TargetHardware.NONE);
        assertThat(inputs().given().demands()).isEqualTo(prod.demands());
        assertThat(inputs().given().workloads().getFirst().writes().optional()).isEmpty();
        assertThat(inputs().options().secondSite()).isEmpty();
        facilitation.editScenario(id, given -> given.with("witness", "no"));

        select("Prod");
        assertThat(inputs().given()).isEqualTo(prod);
        assertThat(inputs().options().secondSite()).isEqualTo("DR");
        assertThat(inputs().forCluster("DR").given().have().witness()).isEqualTo(Told.NO);
        for (String site : List.of("Prod", "Elsewhere")) {
            assertThatThrownBy(() -> facilitation.setOptions(id, new EnvironmentOptions("Prod", false, site)))
                    .isInstanceOf(WorkshopRefusedException.class);
        }
    }

    @Test
    void renamedVmsKeepTierAndScopeAndNewOnesFollowTheRule() {
        facilitation.editScenario(id, given -> given.withOutOfScope(List.of("we*")));
        Inventory next = sites(
                "Prod",
                vm("erp", "p1", "1"),
                TestInventories.vm("sql2", "p2", 16),
                vm("shop", "p1", "3"),
                vm("sql3", "p2", "5"));

        var differences = InventoryDifferences.of(new InventoryReplacement(inputs(), next));
        assertThat(differences.added()).containsExactly("sql3 (Prod, Gold, in scope)");
        assertThat(differences.removed()).containsExactly("sql-dr (DR, Other VMs, in scope)");
        assertThat(differences.renamed())
                .containsExactly("sql1 → erp (Prod, Gold, in scope)", "web → shop (Prod, Other VMs, out of scope)");
        assertThat(differences.changed()).containsExactly("sql2: memory 8 GB → 16 GB");
        assertThat(members()).containsExactly("sql1", "sql2");

        assertThatThrownBy(() -> facilitation.importInventory(id, next, 1)).hasMessageContaining("has changed");
        facilitation.importInventory(id, next, inputs().revision());
        assertThat(members()).containsExactlyInAnyOrder("erp", "sql2", "sql3");
        assertThat(inputs().given().outOfScope()).containsExactly("we*", "shop");
    }

    @Test
    void anAcceptedDeviationFollowsItsClusterAndIsDeletedWithTheInventory() {
        var accepted = new RuleExemption("DPO-005", "Change 12", Optional.empty(), "Prod");
        facilitation.editScenario(id, given -> given.withExemptions(List.of(accepted, RuleExemption.of("FC-040"))));

        facilitation.importInventory(id, sites("Main", SQL1, SQL2, WEB, REMOTE));
        assertThat(inputs().forCluster("Main").scenario().off()).containsExactly("DPO-005", "FC-040");
        assertThat(inputs().forCluster("DR").scenario().off()).containsExactly("FC-040");

        facilitation.deleteInventory(id);
        assertThat(inputs().given().exemptions()).containsExactly(RuleExemption.of("FC-040"));
    }

    @Test
    void exceptionsStayAndIdsOutrankNames() {
        facilitation.editScenario(id, given -> Tiers.assign(given, TierMatcher.OTHER_VMS, List.of("sql2")));
        facilitation.importInventory(id, sites("Prod", SQL1, SQL2, WEB, REMOTE));
        assertThat(members()).containsExactly("sql1");

        facilitation.removeTierRule(id, RULE);
        facilitation.importInventory(
                id, sites("Prod", vm("web", "p1", "1"), vm("sql1", "p1", "3"), vm("sql9", "p1", "9")));
        assertThat(members()).containsExactly("web");
    }

    @Test
    void duplicateNamesKeepTheirTiersWhenTheirOrderChanges() {
        InventoryVm twin = vm("sql1", "d1", "");
        facilitation.importInventory(id, sites("Prod", SQL1.withId(""), twin));
        facilitation.importInventory(id, sites("Prod", twin, SQL1.withId("")));

        Function<ListedVm, String> tiers = ListedVm.tiersIn(inputs().given());
        assertThat(inputs().vms())
                .filteredOn(vm -> tiers.apply(vm).equals("Gold"))
                .extracting(ListedVm::cluster)
                .containsExactly("Prod");
    }

    @Test
    void answersFollowRenamedTiersAndClustersButNoUnrelatedCluster() {
        facilitation.setOptions(id, new EnvironmentOptions("DR", false, "Prod"));
        facilitation.editScenario(id, given -> Tiers.save(given, "Gold", "Top", List.of(), Answer.unknown()));
        facilitation.importInventory(id, sites("Main", SQL1, SQL2, WEB, REMOTE));

        assertThat(inputs().options()).isEqualTo(new EnvironmentOptions("DR", false, "Main"));
        assertThat(inputs().answers().tierRules()).containsExactly(new TierRule("Main", "sql", "Top"));
        assertThat(inputs().forCluster("Main")
                        .given()
                        .workloads()
                        .getFirst()
                        .writes()
                        .optional())
                .contains(1L << 20);

        facilitation.importInventory(id, sites("Lab", vm("test", "p1", "8"), REMOTE));
        assertThat(inputs().options().secondSite()).isEmpty();
        assertThat(inputs().forCluster("Lab").given().have()).isEqualTo(Holdings.NEW);
        assertThat(inputs().answers().tierRules()).isEmpty();
    }

    @Test
    void deletingTheInventoryLeavesNoClusterOrVmName() {
        facilitation.editScenario(id, given -> given.withOutOfScope(List.of("web")));
        facilitation.setOptions(id, new EnvironmentOptions("DR", false, "Prod"));

        facilitation.deleteInventory(id);

        assertThat(inputs().answers()).isEqualTo(WorkshopAnswers.of(inputs().given()));
        assertThat(ScenarioText.of(inputs().given())).doesNotContain("web", "sql");
    }

    @Test
    void onlyTheVerdictsThatAnImportChangesAreListed() {
        var calculator = new DesignCalculator(
                Advisor.shipped(), new ScenarioAnalyses(new SimulationQueue(TestGates.stepping(_ -> {}))));
        var same = new InventoryReplacement(inputs(), sites("Prod", SQL1, SQL2, WEB, REMOTE));
        var grown = new InventoryReplacement(
                inputs(), sites("Prod", SQL1, TestInventories.vm("sql2", "p2", 56), WEB, REMOTE));

        assertThat(calculator.compare(same, (_, _) -> {})).isEmpty();
        assertThat(calculator.compare(grown, (_, _) -> {}))
                .allMatch(change -> change.cluster().equals("Prod"))
                .anyMatch(change -> change.subject().startsWith("Current state")
                        && change.after().equals("Not met"));
        assertThat(calculator.overview(inputs(), (_, _) -> {}).rows())
                .map(row -> String.join(" ", row.subList(0, 3)))
                .containsExactly("Prod 2 3", "DR 1 1");
    }

    private WorkshopInputs inputs() {
        return services.workshops.inputs(id, BrowserToken.NONE);
    }

    private void select(String cluster) {
        facilitation.setOptions(id, inputs().forCluster(cluster).options());
    }

    private List<String> members() {
        return inputs().given().workloads().getFirst().match();
    }

    private static InventoryVm vm(String name, String host, String id) {
        return TestInventories.vm(name, host, 8).withId(id);
    }

    private static Inventory sites(String primary, InventoryVm... vms) {
        return TestInventories.of(
                List.of(
                        TestInventories.host("p1", primary, 64),
                        TestInventories.host("p2", primary, 64),
                        TestInventories.host("d1", "DR", 64)),
                List.of(vms));
    }
}
