package io.faultline.journeys;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Keeps what the browser showed when a journey failed.
final class PictureOfFailure implements AfterTestExecutionCallback {

    @Override
    public void afterTestExecution(ExtensionContext test) {
        if (test.getExecutionException().isEmpty() || !(test.getRequiredTestInstance() instanceof Journey journey)) {
            return;
        }
        var name = test.getRequiredTestClass().getSimpleName() + "-"
                + test.getRequiredTestMethod().getName();
        try {
            int number = 0;
            for (var visitor : journey.page.context().browser().contexts()) {
                for (Page page : visitor.pages()) {
                    String file = name + (page == journey.page ? "" : "-visitor-" + ++number) + ".png";
                    page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/journeys", file)));
                }
            }
        } catch (PlaywrightException closed) {
            test.publishReportEntry("no picture", closed.getMessage());
        }
    }
}
