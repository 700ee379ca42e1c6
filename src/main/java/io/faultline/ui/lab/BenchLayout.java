package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Aside;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import io.faultline.lab.Lab;
import io.faultline.lab.TextBlock;
import io.faultline.ui.fabric.BenchDock;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Where the parts of the bench are: the text at the left, map and inspector beside it, and below these the dock with
/// the clock, the timeline and the console. On a phone the dock's tabs say which of them is seen. What is not there yet
/// leaves its place empty.
final class BenchLayout extends Div {
    private static final Pattern CMDLET_OR_PARAMETER = Pattern.compile("[A-Za-z]*-[A-Za-z]+");

    private final Aside text = new Aside();
    private final Section map = new Section();
    private final Aside inspector = new Aside();
    private final BenchDock dock = new BenchDock();
    private final NativeButton drawer = new NativeButton("Instructions", click -> toggleDrawer());

    BenchLayout() {
        addClassName("bench");
        place(text, "bench-text", "Instructions");
        place(map, "bench-map", "Environment");
        place(inspector, "bench-inspector", "Inspector");
        drawer.addClassNames("btn", "small", "drawer");
        toggleDrawer(); // what is to be done comes first
        add(drawer, text, map, inspector, dock);
    }

    private static void place(Component part, String name, String label) {
        part.getElement().getClassList().add(name);
        part.getElement().setAttribute("aria-label", label);
    }

    /// Where the window is narrow the text lies over the map, and goes away again.
    private void toggleDrawer() {
        boolean open = !hasClassName("drawer-open");
        setClassName("drawer-open", open);
        drawer.setText(open ? "Hide instructions" : "Instructions");
        drawer.getElement().setAttribute("aria-expanded", Boolean.toString(open));
    }

    /// Without a fabric there is nothing to draw, to time or to type: a situation stands where the map is otherwise.
    void withoutFabric() {
        addClassName("reading");
        remove(inspector, dock);
        map.getElement().setAttribute("aria-label", "Scenario");
    }

    /// Makes the instructions wide enough for the lab's longest cmdlet name. The width is the same in all steps.
    void fitCommandsOf(Lab lab) {
        lab.steps().stream()
                .flatMap(step -> step.text().stream())
                .flatMap(block -> block instanceof TextBlock.Run run
                        ? CMDLET_OR_PARAMETER.matcher(run.line()).results()
                        : Stream.empty())
                .mapToInt(name -> name.group().length())
                .max()
                .ifPresent(length -> getStyle().set("--longest-name", Integer.toString(length)));
    }

    void text(Component part) {
        text.add(part);
    }

    /// Puts the sandbox's buttons below the instructions, which scroll in the remaining height.
    void belowText(Component tools) {
        var column = new Div(text.getChildren().toArray(Component[]::new));
        column.addClassName("sandbox-column");
        column.add(tools);
        text.add(column);
    }

    void map(Component... parts) {
        map.add(parts);
    }

    void inspector(Component part) {
        inspector.add(part);
    }

    void clock(Component part) {
        Div clock = new Div(part);
        clock.addClassName("bench-clock");
        dock.clock(clock);
    }

    void lanes(Component part) {
        Section lanes = new Section(part);
        place(lanes, "bench-lanes", "Timeline");
        dock.time(lanes);
    }

    void console(Component part) {
        Section console = new Section(part);
        place(console, "bench-console", "Console");
        dock.console(console);
    }
}
