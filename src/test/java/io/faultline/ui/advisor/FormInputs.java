package io.faultline.ui.advisor;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.advisor.Scenario;
import io.faultline.testing.Screens;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Builds scenarios and presses buttons without a browser.
public final class FormInputs {

    private FormInputs() {}

    public static Scenario scenario(String yaml) {
        return Scenario.of("x.yaml", "format: faultline/scenario/1\n" + yaml);
    }

    /// Returns a scenario whose workloads all differ, so that it compresses as badly as a real one.
    public static Scenario withWorkloads(int count) {
        var random = new Random(count);
        return scenario(IntStream.range(0, count)
                .mapToObj(_ -> "- { name: app-" + Long.toString(random.nextLong(1L << 60), 36)
                        + ", vms: " + random.nextInt(1, 40) + ", memory: " + random.nextInt(1, 900)
                        + "GB, writes: " + random.nextInt(1, 9_000) + "KB/s, needs: { siteDisaster: { rpo: "
                        + random.nextInt(1, 240) + "m, rto: " + random.nextInt(1, 48) + "h } } }\n")
                .collect(Collectors.joining("", "needs: {}\nworkloads:\n", "")));
    }

    public static void press(Component root, String label) {
        Screens.click(Screens.all(root, NativeButton.class).stream()
                .filter(button -> Screens.text(button).equals(label))
                .findFirst()
                .orElseThrow());
    }
}
