package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.VaadinRequestInterceptor;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkLimits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

class WaitingLearnerFlowTest extends AbstractBrowserlessFlow {
    private static final WorkLimits NO_SLOT = WorkLimits.of(0, 10, 5);

    private final WorkGate gate;
    private final VaadinRequestInterceptor requests;

    @Autowired
    WaitingLearnerFlowTest(ApplicationContext beans) {
        super(beans);
        gate = beans.getBean(WorkGate.class);
        requests = beans.getBean("navigationAdmission", VaadinRequestInterceptor.class);
    }

    @AfterEach
    void freeSlots() {
        gate.withLimits(WorkKind.SIGN_IN, WorkKind.SIGN_IN.limits()).withLimits(WorkKind.PAGE, WorkKind.PAGE.limits());
    }

    @Test
    void joiningWaitsWithoutTheSessionLockAndShowsThePlaceInTheQueue() {
        var learner = newBrowser().open("/join?code=" + classCode()).fill("Your name", "Ada");
        var notice = withholdSlotUntilNotice(WorkKind.SIGN_IN, learner);

        learner.press("Join");

        assertThat(notice.join()).startsWith("You are next.");
        assertThat(learner.texts(".queue-notice")).isEmpty();
        assertThat(learner.text()).contains("I have written it down");
    }

    @Test
    void aLabWaitsWithoutTheSessionLockAndThenOpens() {
        var learner = newLearner("Ada");
        var notice = withholdSlotUntilNotice(WorkKind.PAGE, learner);

        requests.requestStart(null, null);
        try {
            learner.follow("/?lab=patch-a-host-without-downtime");
        } finally {
            requests.requestEnd(null, null, null);
        }

        assertThat(notice.join()).startsWith("You are next.");
        assertThat(learner.texts(".queue-notice")).isEmpty();
        assertThat(learner.texts("command-line")).hasSize(1);
        assertThat(gate.countUnfinished(WorkKind.PAGE)).isZero();
    }

    @Test
    void aRefusalAfterTheWaitLeavesTheFormUsable() {
        var learner = newBrowser().open("/join?code=" + classCode()).fill("Your name", "Ada");
        gate.withLimits(WorkKind.SIGN_IN, NO_SLOT.withLongestWait(Duration.ofMillis(1)));

        assertThatThrownBy(() -> learner.press("Join")).isInstanceOf(ServerBusyException.class);
        freeSlots();

        assertThat(learner.press("Join").text()).contains("I have written it down");
    }

    /// Reads the notice on another thread, which needs the session's lock as another tab does.
    private CompletableFuture<String> withholdSlotUntilNotice(WorkKind kind, SimulatedBrowser browser) {
        UI page = browser.onView(Object.class, _ -> UI.getCurrent());
        gate.withLimits(kind, NO_SLOT);
        return CompletableFuture.supplyAsync(
                        () -> await().atMost(Duration.ofSeconds(30))
                                .dontCatchUncaughtExceptions()
                                .until(() -> readNoticeIfUnlocked(page), text -> !text.isEmpty()),
                        Thread::startVirtualThread)
                .whenComplete((_, _) -> freeSlots());
    }

    private static String readNoticeIfUnlocked(UI page) {
        Lock lock = page.getSession().getLockInstance();
        if (!lock.tryLock()) {
            return "";
        }
        try {
            return new PageContent(page.getElement())
                    .select(".queue-notice").stream()
                            .map(Element::getTextRecursively)
                            .collect(Collectors.joining());
        } finally {
            lock.unlock();
        }
    }
}
