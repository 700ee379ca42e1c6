package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import io.faultline.testing.HttpsProxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A learner of a school whose server stands behind an https proxy.
class ProxyIT extends Journey {

    @Test
    void aLabRunsOverHttpsAndItsCookiesStayThere(@TempDir Path data) throws Exception {
        try (var server = FaultlineServer.on(data, "--proxy", "127.0.0.1");
                var proxy = new HttpsProxy(URI.create(server.url().replace("localhost", "127.0.0.1")), data);
                var visitor = page.context().browser().newContext()) {
            var there = visitor.newPage();
            there.navigate(proxy.url() + "/join?code=" + server.classCode());
            there.getByLabel("Your name").fill("Ada Proxy");
            JoinIT.button(there, "Join").click();
            JoinIT.button(there, "I have written it down").click();
            JoinIT.button(there, "Open the sandbox").click();
            there.waitForURL(Pattern.compile("^" + proxy.url() + "/bench/\\d+$"));
            assertThat(there.locator("time-controls time"))
                    .not()
                    .hasText(Pattern.compile("^(00:00:0[0-3])?$"), new HasTextOptions().setTimeout(20_000));
            assertThat(visitor.cookies()).isNotEmpty().allMatch(cookie -> cookie.secure && cookie.httpOnly);
        }
    }
}
