package io.faultline.journeys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.NullMarked;

/// An invented inventory for journeys.
@NullMarked
final class SampleWorkbook {

    private SampleWorkbook() {}

    /// Writes an RVTools export of 3 hosts, 23 running VMs and one that is off.
    static Path write(Path folder) throws IOException {
        Path file = folder.resolve("export.xlsx");
        try (var out = Files.newOutputStream(file);
                var workbook = new Workbook(out, "Test", "1.0")) {
            Worksheet vms = workbook.newWorksheet("vInfo");
            row(vms, 0, "VM", "Powerstate", "Template", "CPUs", "Memory", "Provisioned MiB", "Cluster", "Host");
            for (int vm = 1; vm <= 24; vm++) {
                String name = vm <= 3 ? "Payroll ü" : "app-" + vm;
                row(
                        vms,
                        vm,
                        name,
                        vm == 24 ? "poweredOff" : "poweredOn",
                        "False",
                        2,
                        8_192,
                        102_400,
                        "Prod",
                        "esx" + (1 + vm % 3));
            }
            Worksheet hosts = workbook.newWorksheet("vHost");
            row(hosts, 0, "Host", "Cluster", "CPU Model", "# CPU", "# Cores", "# Memory");
            for (int host = 1; host <= 3; host++) {
                row(hosts, host, "esx" + host, "Prod", "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz", 2, 64, 131_072);
            }
        }
        return file;
    }

    private static void row(Worksheet sheet, int row, Object... cells) {
        for (int column = 0; column < cells.length; column++) {
            if (cells[column] instanceof Integer number) {
                sheet.value(row, column, number);
            } else {
                sheet.value(row, column, cells[column].toString());
            }
        }
    }
}
