package io.faultline.ui.report;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsWorkbook;
import java.io.ByteArrayInputStream;
import java.util.function.Supplier;

/// Saves an xlsx file, which is written when the link is selected.
public final class SaveWorkbook extends Anchor {

    private static final String XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    SaveWorkbook(String label, String fileName, Supplier<byte[]> content) {
        super(
                DownloadHandler.fromInputStream(_ -> {
                    byte[] workbook = content.get();
                    return new DownloadResponse(new ByteArrayInputStream(workbook), fileName, XLSX, workbook.length);
                }),
                label);
        addClassNames("btn", "small");
    }

    /// Saves a bill of materials. The link is hidden if nothing must be bought.
    public SaveWorkbook(BillOfMaterials bill) {
        this("Save bill of materials", "bill-of-materials.xlsx", () -> BillOfMaterialsWorkbook.write(bill));
        setVisible(!bill.items().isEmpty());
    }
}
