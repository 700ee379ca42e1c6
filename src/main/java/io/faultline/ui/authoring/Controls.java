package io.faultline.ui.authoring;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AttachmentType;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.authoring.AuthoringException;
import io.faultline.authoring.LabDrafts;
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.Later;
import io.faultline.ui.work.PageTask;
import io.faultline.units.Plural;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The small elements that the pages of this package share.
final class Controls {
    private Controls() {}

    static NativeButton button(String label, Runnable action, String... classNames) {
        var button = new NativeButton(label, _ -> action.run());
        button.addClassName("btn");
        button.addClassNames(classNames);
        return button;
    }

    static Div box(String className, Component... content) {
        var box = new Div(content);
        box.addClassName(className);
        return box;
    }

    static Paragraph note(String text) {
        var note = new Paragraph(text);
        note.addClassNames("dim", "s");
        return note;
    }

    /// Returns a link that downloads the draft as it is when the link is selected.
    static Anchor download(LabDrafts drafts, String lab) {
        var link = new Anchor(
                DownloadHandler.fromInputStream(_ -> {
                    byte[] zip = drafts.download(lab);
                    return new DownloadResponse(
                            new ByteArrayInputStream(zip), drafts.downloadName(lab), "application/zip", zip.length);
                }),
                AttachmentType.DOWNLOAD,
                "Download zip");
        link.addClassName("btn");
        return link;
    }

    /// Shows the result of a request, or the reason for its refusal, if the component is still on the page.
    ///
    /// @param ended runs first, however the request has ended
    static <T> void await(
            Component owner, CompletableFuture<T> request, Runnable ended, Consumer<T> done, Consumer<String> refused) {
        var outcome = request.handle((_, failure) ->
                Optional.ofNullable(failure instanceof CompletionException ? failure.getCause() : failure));
        Later.show(UI.getCurrent(), outcome, failure -> {
            ended.run();
            if (!owner.isAttached()) {
                return;
            }
            if (failure.orElse(null) instanceof AuthoringException refusal) {
                refused.accept(refusal.reason());
            } else {
                done.accept(request.join());
            }
        });
    }

    /// Does the same for an analysis, which is repeated while the server is busy and cancelled with its owner.
    static <T> void analyze(
            Told owner,
            Supplier<CompletableFuture<T>> work,
            Runnable ended,
            Consumer<T> done,
            Consumer<String> refused) {
        Supplier<CompletableFuture<T>> request = () -> {
            try {
                return work.get();
            } catch (AuthoringException refusal) {
                return CompletableFuture.failedFuture(refusal);
            }
        };
        new PageTask(owner)
                .start(
                        request,
                        busy -> owner.note(busy, ""),
                        result -> BudgetExceededException.messageOf(result)
                                .ifPresentOrElse(refused, () -> await(owner, result, ended, done, refused)));
    }

    static String describeSkipped(List<String> skipped) {
        if (skipped.isEmpty()) {
            return "";
        }
        return "Skipped " + Plural.of(skipped.size(), "file", "files") + " that a lab cannot use: "
                + String.join(", ", skipped.subList(0, Math.min(5, skipped.size()))) + (skipped.size() > 5 ? "…" : ".")
                + " Pictures must be .svg files.";
    }
}
