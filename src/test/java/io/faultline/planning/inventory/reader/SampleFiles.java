package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.Inventory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/// Inventory files for tests.
public final class SampleFiles {

    public static final long MB = 1L << 20;
    public static final long GB = 1L << 30;

    public static final String V_INFO = """
            VM,Powerstate,Template,SRM Placeholder,Owner,CPUs,Memory,Provisioned MiB,In Use MiB,HA Restart Priority,Path,Datacenter,Cluster,Host,OS according to the configuration file,VM UUID
            SQL01,poweredOn,False,False,Anna,8,32768,512000,204800,high,[gold] SQL01/SQL01.vmx,DC1,Prod,esx1.example.org,Windows Server 2022,u1
            Büro-Süd,poweredOn,False,False,,2,4096,61440,20480,medium,[silver] b/b.vmx,DC1,Prod,esx2.example.org,Windows Server 2019,u2
            SQL01,poweredOff,False,False,,4,8192,102400,51200,low,[silver] old/old.vmx,DC1,Prod,esx1.example.org,Windows Server 2016,u3
            Gold image,poweredOff,True,False,,2,2048,40960,10240,,[silver] g/g.vmtx,DC1,Prod,esx1.example.org,Windows Server 2022,u4
            DR01,poweredOff,False,True,,2,2048,,,,[silver] d/d.vmx,DC1,Prod,esx2.example.org,Windows Server 2022,u5
            vCLS-1a2b,poweredOn,False,False,,1,128,2048,512,,[silver] v/v.vmx,DC1,Prod,esx2.example.org,Photon OS,u6
            """;

    public static final String V_HOST = """
            Host,Datacenter,Cluster,CPU Model,HT Active,# CPU,Cores per CPU,# Cores,# Memory
            esx1.example.org,DC1,Prod,Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz,True,2,32,64,262109
            esx2.example.org,DC1,Prod,Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz,False,2,16,,196573
            """;

    public static final String TABLE = """
            Server,RAM (GB),vCPU,Disk,Status
            Büro-Süd,1.5,2,80,Running
            SQL01,32,8,1200.25,Running
            Old,4,1,,Off
            """;

    private SampleFiles() {}

    public static InventoryFile text(String name, String text) {
        return new InventoryFile(name, text.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns an xlsx file.
    ///
    /// @param sheets a name and the text of a CSV file without quotation marks, for each sheet
    public static InventoryFile workbook(String... sheets) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var workbook = new Workbook(bytes, "Test", "1.0")) {
            for (int i = 0; i < sheets.length; i += 2) {
                Worksheet sheet = workbook.newWorksheet(sheets[i]);
                List<String> lines = sheets[i + 1].lines().toList();
                for (int row = 0; row < lines.size(); row++) {
                    String[] cells = lines.get(row).split(",", -1);
                    for (int column = 0; column < cells.length; column++) {
                        if (cells[column].matches("\\d+(\\.\\d+)?")) {
                            sheet.value(row, column, new BigDecimal(cells[column]));
                        } else if (!cells[column].isEmpty()) {
                            sheet.value(row, column, cells[column]);
                        }
                    }
                }
            }
        }
        return new InventoryFile("export.xlsx", bytes.toByteArray());
    }

    static InventoryFile zip(InventoryFile... files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (InventoryFile file : files) {
                zip.putNextEntry(new ZipEntry(file.name()));
                zip.write(file.content());
            }
        }
        return new InventoryFile("export.zip", bytes.toByteArray());
    }

    /// Reads an inventory without its file names, so that variants of a file can be compared.
    static Inventory read(InventoryFile... files) {
        Inventory read = InventoryReader.read(List.of(files));
        return new Inventory(
                read.source(),
                read.clusters(),
                read.hosts(),
                read.vms(),
                read.volumes(),
                read.notes(),
                List.of(),
                read.collected());
    }
}
