package io.faultline.ui.inventory;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AttachmentType;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.server.streams.DownloadHandler;
import io.faultline.inventory.Inventory;
import io.faultline.inventory.reader.ColumnMapping;
import io.faultline.inventory.reader.ImportResult;
import io.faultline.inventory.reader.InventoryFile;
import io.faultline.inventory.reader.InventoryLimits;
import io.faultline.inventory.reader.InventoryReader;
import io.faultline.inventory.reader.TablePreview;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.ui.field.FileButton;
import io.faultline.ui.inventory.ImportCapacity.Reservation;
import io.faultline.units.Units;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Uploads inventory files, asks for a column mapping if they need one, and passes on the [Inventory].
///
/// The files stay in memory, and are read without the session lock.
public final class InventoryUploadPane extends Div {

    private static final String COLLECTOR = "Get-FaultlineInventory.ps1";
    private static final Logger LOG = LoggerFactory.getLogger(InventoryUploadPane.class);

    private final transient Consumer<Inventory> imported;
    private final transient ImportCapacity capacity;
    private final transient Executor background;
    private final Paragraph status = new Paragraph();
    private final Div errors = new Div();
    private final Div mappingStep = new Div();

    /// The memory of the files that wait for their mapping.
    private transient @Nullable Reservation waiting;

    /// @param imported runs with the session locked
    public InventoryUploadPane(Consumer<Inventory> imported) {
        this(
                imported,
                ImportCapacity.SERVER,
                task -> Thread.ofPlatform().daemon().name("inventory-import").start(task));
    }

    InventoryUploadPane(Consumer<Inventory> imported, ImportCapacity capacity, Executor background) {
        this.imported = imported;
        this.capacity = capacity;
        this.background = background;
        addClassName("inventory-upload");
        status.getElement().setAttribute("role", "status");
        errors.getElement().setAttribute("role", "alert");
        add(uploadButton(), status, errors, mappingStep, sources());
        addDetachListener(_ -> reset());
    }

    private FileButton uploadButton() {
        Runnable failed = () -> {
            // The server may have ended the request itself, and said why.
            if (errors.getComponentCount() == 0) {
                showUploadFailure();
            }
        };
        int maxBytes = Math.toIntExact(InventoryLimits.TOTAL_BYTES);
        return FileButton.forBatch(
                        "Upload inventory", InventoryLimits.FILES, maxBytes, this::receive, this::showLimit, failed)
                .primary()
                .withDropZone("Select or drop one or several files: xlsx, CSV, JSON or zip, up to "
                        + Units.size(maxBytes) + ".");
    }

    private void showLimit(int files, long bytes) {
        try {
            InventoryLimits.check(files, bytes);
        } catch (ProblemException exceeded) {
            showProblems(exceeded);
        }
    }

    private static UnorderedList sources() {
        var collector = new Anchor(
                DownloadHandler.forClassResource(
                        InventoryUploadPane.class, "/io/faultline/inventory/" + COLLECTOR, COLLECTOR),
                AttachmentType.DOWNLOAD,
                "Download the collector script");
        var sources = new UnorderedList(
                new ListItem(
                        new Text("Hyper-V cluster: the JSON file of a read-only PowerShell script, which has not yet "
                                + "been run on a real cluster. "),
                        collector),
                new ListItem(
                        "Hyper-V hosts: Get-VM, Get-VMHost and Get-ClusterNode, saved with Export-Csv or ConvertTo-Json"),
                new ListItem("VMware: an RVTools workbook or its CSV files, or a Live Optics workbook"),
                new ListItem("Azure Migrate: the import CSV file"),
                new ListItem("Any other table with one row per VM; you map its columns"));
        sources.addClassName("inventory-sources");
        sources.getElement().setAttribute("aria-label", "Supported inventories");
        return sources;
    }

    /// Reads an [UploadBatch] on the calling thread.
    void receive(UI ui, InputStream body) {
        access(ui, () -> {
            reset();
            status.setText("Uploading…");
        });
        Reservation reservation = null;
        try {
            UploadBatch batch = UploadBatch.open(body);
            reservation = capacity.reserve(batch.bytes());
            List<InventoryFile> files = batch.files();
            access(ui, () -> status.setText("Reading the inventory…"));
            InventoryReader reader = capacity.read(() -> InventoryReader.open(files));
            if (reader.tablesToMap().isEmpty()) {
                ImportResult result = reader.result();
                access(ui, () -> finishOrAsk(result));
            } else {
                Reservation kept = reservation;
                access(ui, () -> askForMapping(ui, reader, kept), kept::release);
                reservation = null;
            }
        } catch (IOException interrupted) {
            access(ui, this::showUploadFailure);
        } catch (RuntimeException | OutOfMemoryError failure) {
            fail(ui, failure);
        } finally {
            if (reservation != null) {
                reservation.release();
            }
        }
    }

    private void askForMapping(UI ui, InventoryReader reader, Reservation reservation) {
        reset();
        waiting = reservation;
        mappingStep.add(new ColumnMappingForm(
                reader.tablesToMap(),
                (table, mapping) -> applyMapping(ui, reader, table, mapping),
                errors::removeAll,
                this::reset));
    }

    private void applyMapping(UI ui, InventoryReader reader, TablePreview table, ColumnMapping mapping) {
        Reservation current = waiting;
        errors.removeAll();
        status.setText("Reading the inventory…");
        mappingStep.setEnabled(false);
        background.execute(() -> {
            try {
                ImportResult result = capacity.read(() -> reader.result(table, mapping));
                access(ui, () -> {
                    // Another upload may have replaced this one.
                    if (Objects.equals(waiting, current)) {
                        finishOrAsk(result);
                    }
                });
            } catch (RuntimeException | OutOfMemoryError failure) {
                fail(ui, failure);
            }
        });
    }

    private void finishOrAsk(ImportResult result) {
        if (result.doubts().isEmpty()) {
            finish(result.checked());
            return;
        }
        Div box = showError(result.doubts().stream()
                .map(doubt -> doubt.file() + ": " + doubt.message())
                .toList());
        var confirm = new NativeButton("Import each row as a VM", _ -> finish(result.confirmed()));
        confirm.addClassName("btn");
        box.add(new Paragraph("Use a table with one row per VM, or confirm that this is one."), confirm);
        // The button that was selected is below the form, far from this message.
        box.getElement().setAttribute("tabindex", "-1").callJsFunction("focus");
    }

    private void finish(Inventory inventory) {
        reset();
        imported.accept(inventory);
    }

    private void reset() {
        status.setText("");
        errors.removeAll();
        mappingStep.removeAll();
        mappingStep.setEnabled(true);
        if (waiting != null) {
            waiting.release();
            waiting = null;
        }
    }

    private void fail(UI ui, Throwable failure) {
        if (failure instanceof ProblemException problems) {
            access(ui, () -> showProblems(problems));
            return;
        }
        // The message may quote the inventory, so only the type and the place are logged.
        LOG.error(
                "An inventory could not be read: {} at {}",
                failure.getClass().getName(),
                Stream.of(failure.getStackTrace()).limit(8).toList());
        String reason = failure instanceof OutOfMemoryError
                ? "The server has too little memory for these files. Export fewer clusters."
                : "An internal error occurred. Save the files in another format, such as CSV, and try again.";
        access(ui, () -> showError(List.of(reason)));
    }

    private void showProblems(ProblemException failure) {
        showError(failure.problems().stream().map(Problem::toString).toList());
    }

    private void showUploadFailure() {
        showError(List.of("The upload failed. Try again."));
    }

    private Div showError(List<String> reasons) {
        var box = new Div(new Text("The inventory was not imported."));
        box.addClassNames("told", "error");
        reasons.forEach(reason -> box.add(new Paragraph(reason)));
        status.setText("");
        mappingStep.setEnabled(true);
        errors.removeAll();
        errors.add(box);
        return box;
    }

    private void access(UI ui, Runnable change) {
        access(ui, change, () -> {});
    }

    /// Changes the page, or runs `ifLeft` if the user has left it.
    private void access(UI ui, Runnable change, Runnable ifLeft) {
        ui.accessLater(() -> (isAttached() ? change : ifLeft).run(), ifLeft::run)
                .run();
    }
}
