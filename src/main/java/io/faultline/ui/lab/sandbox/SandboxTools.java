package io.faultline.ui.lab.sandbox;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.blueprint.edit.InvalidEditException;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.SavedText;
import io.faultline.ui.field.FileButton;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.tries.RetryDialogs;
import io.faultline.ui.lab.wizards.DisplayedCommands;
import io.faultline.ui.work.PageTask;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.SavedEnvironments;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.sandbox.ImportedSandbox;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The buttons below the sandbox's instructions.
public final class SandboxTools extends Div implements Pane {
    private static final int MOST_MESSAGES = 10;

    private final Workbench workbench;
    private final Bench bench;
    private final NativeButton repair = new NativeButton("Repair all", _ -> repairAll());
    private final Div messages = new Div();
    private final PageTask opening = new PageTask(this);
    private @Nullable BenchView view;

    public SandboxTools(
            Workbench workbench,
            SavedEnvironments environments,
            Attempt attempt,
            Bench bench,
            Optional<RetryDialogs> retries) {
        this.workbench = workbench;
        this.bench = bench;
        addClassName("sandbox-tools");
        repair.addClassNames("btn", "small");
        add(repair);
        retries.ifPresent(dialogs -> {
            var reset = new NativeButton("Reset", _ -> dialogs.reset());
            reset.addClassNames("btn", "small");
            add(reset);
        });
        if (!attempt.isReadOnly() && !attempt.task().equals(Task.FreeBench.CONFIDENTIAL)) {
            var edit = new NativeButton("Edit environment", _ -> edit(environments, attempt));
            edit.addClassNames("btn", "small");
            edit.setTitle("Change the hosts, networks and storage that this sandbox started with");
            add(edit);
        }
        messages.addClassName("file-messages");
        messages.getElement().setAttribute("role", "status");
        add(
                new FileButton("Open blueprint file…", 1, this::open, reason -> tell("error", List.of(reason))),
                saveLink(workbench.sandboxFile(attempt.id())),
                messages);
    }

    private void edit(SavedEnvironments environments, Attempt attempt) {
        try {
            UI.getCurrent().navigate("environments/" + environments.findOrCreateFrom(attempt.id()));
        } catch (InvalidEditException refused) {
            tell("error", List.of(refused.reason()));
        } catch (ProblemException tooLarge) {
            tell("error", tooLarge.problems().stream().map(Problem::message).toList());
        }
    }

    private static Anchor saveLink(Supplier<String> content) {
        var link = new Anchor(
                DownloadHandler.fromInputStream(_ -> {
                    byte[] file = content.get().getBytes(StandardCharsets.UTF_8);
                    return new DownloadResponse(
                            new ByteArrayInputStream(file),
                            "sandbox.yaml",
                            "application/yaml;charset=utf-8",
                            file.length);
                }),
                "Download with commands");
        link.addClassNames("btn", "small");
        return link;
    }

    @Override
    public void show(Glance glance) {
        view = glance.view();
        repair.setVisible(!bench.isReadOnly());
    }

    private void repairAll() {
        BenchView now = view;
        if (now == null) {
            return;
        }
        var repairs = FaultRepairs.of(now.state());
        repairs.forEach(command -> bench.type(DisplayedCommands.print(now.state(), now.now(), command)));
        tell(
                "ours",
                List.of(
                        repairs.isEmpty()
                                ? "There are no injected faults to repair."
                                : "The repair commands are in the console. Recovery takes simulated time."));
    }

    private void open(String name, byte[] content) {
        SavedText file = SavedText.of(content);
        opening.start(
                () -> {
                    tell("ours", List.of("Opening " + name + "…"));
                    return workbench.openFile(name, file.text());
                },
                busy -> tell("ours", List.of(busy)),
                opened -> {
                    List<String> problems = PageTask.problemsOf(opened, Problem::toString);
                    if (problems.isEmpty()) {
                        enter(UI.getCurrent(), opened.join(), file);
                    } else {
                        tell("error", problems);
                    }
                });
    }

    /// Opens the sandbox at once, unless there is something to read first.
    private void enter(UI ui, ImportedSandbox sandbox, SavedText file) {
        List<String> warnings = new ArrayList<>();
        file.note().ifPresent(warnings::add);
        warnings.addAll(sandbox.warnings());
        if (warnings.isEmpty()) {
            ui.navigate("bench/" + sandbox.id());
            return;
        }
        tell("ours", warnings);
        var link = new Anchor("/bench/" + sandbox.id(), "Continue to the new sandbox");
        link.addClassNames("btn", "small", "primary");
        messages.add(link);
        link.focus();
    }

    private void tell(String style, List<String> lines) {
        var box = new Div();
        box.addClassNames("told", style);
        lines.stream().limit(MOST_MESSAGES).forEach(line -> box.add(new Paragraph(line)));
        if (lines.size() > MOST_MESSAGES) {
            box.add(new Paragraph("More messages: " + (lines.size() - MOST_MESSAGES)));
        }
        messages.removeAll();
        messages.add(box);
    }
}
