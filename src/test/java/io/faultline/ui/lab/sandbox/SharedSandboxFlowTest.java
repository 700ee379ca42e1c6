package io.faultline.ui.lab.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.vaadin.flow.component.Component;
import io.faultline.Sweep;
import io.faultline.blueprint.Blueprints;
import io.faultline.kernel.SimTime;
import io.faultline.ui.flows.AbstractBrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.SandboxShares;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.sandbox.Prepared;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.AccessDeniedException;

@NullMarked
class SharedSandboxFlowTest extends AbstractBrowserlessFlow {
    private final Workbench workbench;
    private final SandboxShares shares;
    private final JdbcClient sql;

    SharedSandboxFlowTest(ApplicationContext beans) {
        super(beans);
        workbench = beans.getBean(Workbench.class);
        shares = beans.getBean(SandboxShares.class);
        sql = beans.getBean(JdbcClient.class);
    }

    private static <T> T as(SimulatedBrowser browser, Supplier<T> call) {
        return browser.onView(Component.class, _ -> call.get());
    }

    private static AttemptId idOf(SimulatedBrowser browser) {
        browser.await(() -> assertThat(browser.path()).contains("bench/"));
        return AttemptId.read(browser.path().replaceAll(".*bench/", "")).orElseThrow();
    }

    private Attempt attempt(SimulatedBrowser browser) {
        AttemptId id = idOf(browser);
        return as(browser, () -> workbench.enter(id));
    }

    private String share(SimulatedBrowser owner) {
        AttemptId id = idOf(owner);
        return as(owner, () -> shares.share(id)).secret();
    }

    @Test
    void aLinkOpensAPausedCopyOfItsMomentUntilItIsRevoked() {
        SimulatedBrowser owner = newLearner("Olga").open("/?free");
        Attempt original = attempt(owner);
        original.submit("Invoke-Fault -PowerLoss HV02").join();
        original.skipTo(false, original.look().join().now().plus(Duration.ofSeconds(100)))
                .join();
        BenchView shared = original.look().join();
        String secret = share(owner);
        original.submit("Stop-VM SQL01 -TurnOff").join();

        SimulatedBrowser other = newLearner("Otto").open("/shared/" + secret);
        assertThat(as(other, workbench::mine)).as("before the click").isEmpty();
        BenchView copy = attempt(other.press("Open a copy")).look().join();

        assertThat(copy.attempt()).isNotEqualTo(original.id());
        assertThat(copy.now()).isEqualTo(shared.now());
        assertThat(copy.state().vms()).isEqualTo(shared.state().vms());
        assertThat(copy.state().hosts()).isEqualTo(shared.state().hosts());
        assertThat(copy.pace().running()).isFalse();

        as(other, () -> revoke(secret));
        assertThat(as(other, () -> shares.findTitle(secret)))
                .as("only its owner revokes it")
                .isPresent();
        as(owner, () -> revoke(secret));
        assertThat(other.open("/shared/" + secret).text()).contains("no longer valid");
        assertThatThrownBy(() -> as(other, () -> shares.open(secret))).isInstanceOf(RestrictedException.class);
    }

    private boolean revoke(String secret) {
        shares.revoke(secret);
        return true;
    }

    @Test
    void aLinkExpiresAfterThirtyDays() {
        SimulatedBrowser owner = newLearner("Olga").open("/?free");
        String secret = share(owner);

        for (int days : List.of(29, 31)) {
            sql.sql("update sandbox_share set created_at = ? where secret = ?")
                    .params(OffsetDateTime.now(ZoneOffset.UTC).minusDays(days), secret)
                    .update();
            assertThat(as(owner, () -> shares.findTitle(secret)).isPresent()).isEqualTo(days < 30);
        }
    }

    @Test
    void neitherALabNorAnInventoryNorAnotherPersonsSandboxIsShared() {
        SimulatedBrowser owner = newLearner("Olga").open("/?free");
        AttemptId sandbox = idOf(owner);
        assertThat(owner.texts(".share-sandbox")).hasSize(1);
        AttemptId imported = as(
                        owner,
                        () -> workbench.openLarge(
                                new Prepared("Prod", Blueprints.text("two-nodes-san"), List.of(), SimTime.ZERO)))
                .join();
        assertThat(owner.open("/bench/" + imported).texts(".share-sandbox")).isEmpty();
        AttemptId lab = idOf(owner.open("/?lab=patch-a-host-without-downtime"));
        assertThat(owner.texts(".share-sandbox")).isEmpty();
        SimulatedBrowser other = newLearner("Otto");

        assertThatThrownBy(() -> as(owner, () -> shares.share(lab))).isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> as(owner, () -> shares.share(imported))).isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> as(other, () -> shares.share(sandbox))).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void aWholeClassOpensItAtOnce() {
        String secret = share(newLearner("Olga").open("/?free"));
        List<SimulatedBrowser> learners = IntStream.range(0, Sweep.of(5, 200))
                .mapToObj(learner -> newLearner("Learner " + learner))
                .toList();

        List<CompletableFuture<AttemptId>> copies = learners.stream()
                .map(learner -> as(learner, () -> shares.open(secret)))
                .toList();

        assertThat(copies.stream().map(CompletableFuture::join))
                .doesNotHaveDuplicates()
                .hasSameSizeAs(learners);
    }
}
