package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.server.Command;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class FeedTest {
    @Test
    void anUpdateForAClosedPageOrAStoppingServerIsDropped() {
        assertThat(accessFailingWith(new UIDetachedException())).isFalse();
        assertThat(accessFailingWith(new RuntimeException("Push failed", new RejectedExecutionException())))
                .isFalse();
    }

    @Test
    void otherFailuresAreNotHidden() {
        var failure = new RuntimeException("Push failed", new IOException());

        assertThatThrownBy(() -> accessFailingWith(failure)).isSameAs(failure);
    }

    private static boolean accessFailingWith(RuntimeException failure) {
        UI ui = new UI() {
            @Override
            public Future<Void> access(Command command) {
                throw failure;
            }
        };
        return Feed.tryAccess(ui, () -> {});
    }
}
