package io.faultline.bench;

import io.faultline.planning.inventory.reader.InventoryFile;
import io.faultline.planning.inventory.reader.InventoryReader;
import io.faultline.units.Units;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;

/// Imports a large RVTools workbook beside fastexcel alone, each in a new process with 512 MB of heap.
///
/// fastexcel reads only the sheets that the import uses, which is the stricter comparison.
final class ImportBench {

    private static final int HEAP_MEGABYTES = 512;
    private static final Set<String> USED_SHEETS = Set.of("vInfo", "vDisk", "vPartition", "vHost", "vDatastore");

    private ImportBench() {}

    static void run(Options options) throws Exception {
        int vms = options.number("--vms", 20_000);
        int runs = options.number("--runs", FreshJvm.TIMES);
        Path file = Path.of("target", "rvtools-" + vms + ".xlsx");
        LargeRvToolsWorkbook.write(file, vms);
        List<double[]> cells = new ArrayList<>();
        List<double[]> imports = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            cells.add(measure("cells", file, vms));
            imports.add(measure("import", file, vms));
        }
        System.out.printf(
                Locale.ROOT, "%,d VMs in %s, with %d MB of heap%n", vms, Units.size(Files.size(file)), HEAP_MEGABYTES);
        for (int clock = 0; clock < 2; clock++) {
            double whole = median(imports, clock);
            double bare = median(cells, clock);
            String what = clock == 0 ? "Elapsed" : "CPU";
            Goal.report(
                    String.format(Locale.ROOT, "%s: import %.1f s against fastexcel %.1f s", what, whole, bare),
                    whole / bare);
        }
    }

    private static double median(List<double[]> runs, int column) {
        return runs.stream().mapToDouble(run -> run[column]).sorted().toArray()[runs.size() / 2];
    }

    /// A process that runs out of memory fails the benchmark.
    private static double[] measure(String mode, Path file, int vms) throws IOException, InterruptedException {
        List<String> heap = List.of("-Xmx" + HEAP_MEGABYTES + "m");
        return FreshJvm.output(heap, System.getProperty("java.class.path"), ImportBench.class, mode, file, vms).stream()
                .mapToDouble(Double::parseDouble)
                .toArray();
    }

    /// Measures one run, and prints its elapsed seconds and the CPU seconds of the process.
    public static void main(String[] args) throws IOException {
        Path file = Path.of(args[1]);
        long start = System.nanoTime();
        long read = args[0].equals("import") ? importVms(file) : readCells(file);
        if (read < Integer.parseInt(args[2])) {
            throw new IllegalStateException("Only " + read + " entries were read.");
        }
        System.out.println((System.nanoTime() - start) / 1e9);
        System.out.println(
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3);
    }

    private static long importVms(Path file) throws IOException {
        return InventoryReader.read(List.of(new InventoryFile("export.xlsx", Files.readAllBytes(file)))).vms().stream()
                .filter(vm -> vm.memoryBytes() != null && vm.disks().largestBytes() != null)
                .count();
    }

    private static long readCells(Path file) throws IOException {
        long cells = 0;
        try (var workbook = new ReadableWorkbook(file.toFile())) {
            for (Sheet sheet : workbook.getSheets()
                    .filter(one -> USED_SHEETS.contains(one.getName()))
                    .toList()) {
                try (Stream<Row> rows = sheet.openStream()) {
                    cells += rows.mapToLong(Row::getPhysicalCellCount).sum();
                }
            }
        }
        return cells;
    }
}
