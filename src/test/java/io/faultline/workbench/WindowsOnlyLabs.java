package io.faultline.workbench;

import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.FileSystemUtils;

/// Variants of the lab `on-call` that allow `Repair-Fault` and retries, with and without the simulator's diagnosis.
@NullMarked
record WindowsOnlyLabs(Lab withheld, Lab explained) {
    static WindowsOnlyLabs in(Path folder) throws IOException {
        return new WindowsOnlyLabs(copy(folder, "no"), copy(folder, "yes"));
    }

    private static Lab copy(Path folder, String diagnosis) throws IOException {
        Path lab = folder.resolve(diagnosis).resolve("on-call");
        FileSystemUtils.copyRecursively(Path.of("labs/on-call"), lab);
        Path file = lab.resolve("lab.yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("diagnosis: no", "diagnosis: " + diagnosis)
                        .replace("deny: [Repair-Fault]", "")
                        .replace("modes: [", "modes: [assisted, "));
        Files.copy(Path.of("labs/catalog.yaml"), lab.resolveSibling("catalog.yaml"));
        return LabLibrary.in(folder.resolve(diagnosis)).lab("on-call");
    }

    static ModeSeat open(Lab lab, Mode mode, String cause) {
        long seed = LongStream.range(1, 200)
                .filter(one -> lab.variant(one).text("{{incident.id}}").equals(cause))
                .findFirst()
                .orElseThrow();
        return new ModeSeat(lab, mode, seed);
    }
}
