package io.faultline.ui.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ServerWarningBannerTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWarningLinksToTheManualAndSendsOnlyOthersToTheAdministrator(boolean administrator) {
        var banner = new ServerWarningBanner(() -> List.of("The backup failed."), administrator);
        banner.refresh();
        String html = banner.getElement().getOuterHTML();
        assertThat(html).contains("The backup failed.", "/help/operations#monitoring");
        assertThat(html.contains("administrator")).isEqualTo(!administrator);
    }
}
