package io.faultline.planning.inventory.reader;

import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.table.TableRow;
import io.faultline.units.Units;

/// The limits of one import. A full RVTools export of 20,000 VMs stays below each of them.
public final class InventoryLimits {

    /// The size of all files together, and of the unpacked files of all zip archives.
    public static final long TOTAL_BYTES = 200L << 20;

    public static final int FILES = 500;

    /// The size of a text file, and of the shared strings of a workbook. Both are held in memory.
    static final long TEXT_BYTES = 100L << 20;

    /// The unpacked size of all workbooks together.
    static final long WORKBOOK_BYTES = 1L << 30;

    /// Rows with content in all tables that are read.
    static final int ROWS = 500_000;

    /// Tokens of a JSON file, and cells of the tables that it becomes.
    static final int JSON_VALUES = 8_000_000;

    static final int HOSTS = 10_000;
    static final int COLUMNS = TableRow.MAX_COLUMNS;
    static final int SHEETS = 200;
    static final int VMS = 50_000;

    private static final String ADVICE = "Export fewer clusters, or keep only the lists of VMs, hosts and disks.";

    private InventoryLimits() {}

    /// Refuses files by their number and total size, before they are loaded.
    ///
    /// @throws ProblemException if a limit is exceeded
    public static void check(int files, long bytes) {
        if (files > FILES) {
            throw exceeded("The inventory", "It has more than " + FILES + " files.");
        }
        if (bytes > TOTAL_BYTES) {
            throw exceeded("The inventory", "Its files are larger than " + Units.size(TOTAL_BYTES) + " in total.");
        }
    }

    static void checkVms(String file, int vms) {
        if (vms > VMS) {
            throw exceeded(file, "It has more than " + Units.count(VMS) + " VMs.");
        }
    }

    static ProblemException exceeded(String file, String message) {
        return refused(file, message, ADVICE);
    }

    static ProblemException refused(String file, String message, String advice) {
        return ProblemException.of(Problem.at(file, 0, "", message).maybe(advice));
    }
}
