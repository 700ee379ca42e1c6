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
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.coordination.gate.MemoryReservation;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkPermit;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.reader.ColumnMapping;
import io.faultline.planning.inventory.reader.ImportResult;
import io.faultline.planning.inventory.reader.InventoryFile;
import io.faultline.planning.inventory.reader.InventoryLimits;
import io.faultline.planning.inventory.reader.InventoryReader;
import io.faultline.planning.inventory.reader.TablePreview;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.ui.field.FileButton;
import io.faultline.ui.work.BusyRetry;
import io.faultline.ui.work.PageTask;
import io.faultline.ui.work.PageWork;
import io.faultline.units.Units;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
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
    private final transient WorkGate gate;
    private final transient PageTask reading = new PageTask(this);
    private final transient BusyRetry resending = new BusyRetry();
    private final FileButton upload = uploadButton();
    private final Paragraph status = new Paragraph();
    private final Div errors = new Div();
    private final Div mappingStep = new Div();

    /// The memory of the files that wait to be read or mapped.
    private transient @Nullable MemoryReservation waiting;

    /// @param imported runs with the session locked
    public InventoryUploadPane(Consumer<Inventory> imported) {
        this(imported, PageWork.gate());
    }

    InventoryUploadPane(Consumer<Inventory> imported, WorkGate gate) {
        this.imported = imported;
        this.gate = gate;
        addClassName("inventory-upload");
        status.getElement().setAttribute("role", "status");
        errors.getElement().setAttribute("role", "alert");
        add(upload, status, errors, mappingStep, sources());
        addDetachListener(_ -> reset());
    }

    private FileButton uploadButton() {
        Runnable failed = () -> {
            // The server may have ended the request itself, and said why.
            if (errors.getComponentCount() == 0 && !resending.isPending()) {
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

    /// Receives an [UploadBatch] on the calling thread, and reads it in the background.
    void receive(UI ui, InputStream body) {
        access(ui, () -> {
            reset();
            status.setText("Uploading…");
        });
        MemoryReservation reservation = null;
        try {
            UploadBatch batch = UploadBatch.open(body);
            reservation = gate.reserveMemory(WorkKind.INVENTORY_IMPORT, batch.bytes());
            List<InventoryFile> files = batch.files();
            MemoryReservation kept = reservation;
            access(ui, () -> open(files, kept), kept::release);
            reservation = null;
        } catch (ServerBusyException busy) {
            access(ui, () -> {
                reset();
                status.setText(ServerBusyException.MESSAGE);
                resending.schedule(upload::resend);
            });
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

    private void open(List<InventoryFile> files, MemoryReservation reservation) {
        reset();
        waiting = reservation;
        read(
                permit -> {
                    InventoryReader reader = InventoryReader.open(files);
                    permit.checkpoint();
                    if (!reader.tablesToMap().isEmpty()) {
                        return () -> askForMapping(reader);
                    }
                    ImportResult result = reader.result();
                    return () -> {
                        reset();
                        finishOrAsk(result);
                    };
                },
                this::reset);
    }

    private void askForMapping(InventoryReader reader) {
        status.setText("");
        mappingStep.add(new ColumnMappingForm(
                reader.tablesToMap(),
                (table, mapping) -> applyMapping(reader, table, mapping),
                errors::removeAll,
                this::reset));
    }

    private void applyMapping(InventoryReader reader, TablePreview table, ColumnMapping mapping) {
        errors.removeAll();
        mappingStep.setEnabled(false);
        read(
                _ -> {
                    ImportResult result = reader.result(table, mapping);
                    return () -> finishOrAsk(result);
                },
                () -> {});
    }

    /// Runs work that returns the change to the page.
    private void read(Function<WorkPermit, Runnable> work, Runnable beforeError) {
        reading.start(
                () -> {
                    status.setText("Reading the inventory…");
                    return gate.submit(PageWork.request(WorkKind.INVENTORY_IMPORT), work);
                },
                status::setText,
                result -> {
                    if (result.isCompletedExceptionally()) {
                        beforeError.run();
                        fail(UI.getCurrent(), result.exceptionNow());
                    } else {
                        result.resultNow().run();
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
        reading.cancel();
        resending.cancel();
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
        String reason = failure instanceof OutOfMemoryError || failure instanceof BudgetExceededException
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
