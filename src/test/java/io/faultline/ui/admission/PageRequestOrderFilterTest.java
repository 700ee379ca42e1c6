package io.faultline.ui.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

@NullMarked
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PageRequestOrderFilterTest {
    private final PageRequestOrderFilter filter = new PageRequestOrderFilter();
    private final List<String> handled = new CopyOnWriteArrayList<>();

    @Test
    void onlyEventsOfTheSamePageWaitForItsUnfinishedRequest() throws InterruptedException {
        Thread repeated = new Thread(() -> send("uidl", "A", "1", () -> handled.add("repeated")));

        send("uidl", "A", "1", () -> {
            repeated.start();
            await().until(() -> repeated.getState() == Thread.State.WAITING || !repeated.isAlive());
            send("uidl", "A", "2", () -> handled.add("other tab"));
            send("uidl", "B", "1", () -> handled.add("other user"));
            send("heartbeat", "A", "1", () -> handled.add("heartbeat"));
            handled.add("first");
        });
        repeated.join();

        assertThat(handled).containsExactly("other tab", "other user", "heartbeat", "first", "repeated");
    }

    @Test
    void aFailedRequestDoesNotBlockItsPage() {
        assertThatIllegalStateException()
                .isThrownBy(() -> send("uidl", "A", "1", () -> {
                    throw new IllegalStateException();
                }));

        send("uidl", "A", "1", () -> handled.add("next"));

        assertThat(handled).containsExactly("next");
    }

    private void send(String type, String session, String page, Runnable handler) {
        var request = new MockHttpServletRequest("POST", "/");
        request.setQueryString("v-r=" + type + "&v-uiId=" + page);
        request.setParameter("v-uiId", page);
        request.setRequestedSessionId(session);
        try {
            filter.doFilter(request, new MockHttpServletResponse(), (_, _) -> handler.run());
        } catch (IOException | ServletException failure) {
            throw new AssertionError(failure);
        }
    }
}
