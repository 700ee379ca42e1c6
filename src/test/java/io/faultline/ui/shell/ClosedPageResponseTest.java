package io.faultline.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.communication.MetadataWriter;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ClosedPageResponseTest {
    @Test
    void onlyTheResponseForAPageWithoutASessionIsRecognized() {
        assertThatThrownBy(() -> new MetadataWriter().createMetadata(new UI(), false, false, null))
                .matches(Faults::isResponseToClosedPage);
        assertThat(Faults.isResponseToClosedPage(new NullPointerException())).isFalse();
    }
}
