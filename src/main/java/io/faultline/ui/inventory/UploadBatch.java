package io.faultline.ui.inventory;

import io.faultline.planning.inventory.reader.InventoryFile;
import io.faultline.planning.inventory.reader.InventoryLimits;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The files of one upload. They travel in one request body, because a multipart request is buffered on disk:
/// a line of JSON such as `[{"name":"vms.csv","size":120}]`, and then the content of each file.
final class UploadBatch {

    private static final int MAX_LIST_BYTES = 1 << 18;
    private static final int MAX_NAME = 255;

    private record Entry(String name, int size) {}

    private final List<Entry> entries;
    private final InputStream body;

    private UploadBatch(List<Entry> entries, InputStream body) {
        this.entries = entries;
        this.body = body;
    }

    /// Reads only the list of files.
    ///
    /// @throws ProblemException if the files exceed a limit
    static UploadBatch open(InputStream body) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = body.read(); next != '\n'; next = body.read()) {
            if (next < 0 || line.size() == MAX_LIST_BYTES) {
                throw new IOException("The upload has no list of files");
            }
            line.write(next);
        }
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        try {
            for (JsonNode file : JsonMapper.shared().readTree(line.toByteArray())) {
                String name = file.path("name").asString("");
                long size = Math.clamp(file.path("size").asLong(0), 0, Integer.MAX_VALUE);
                bytes += size;
                entries.add(new Entry(name.substring(0, Math.min(name.length(), MAX_NAME)), (int) size));
            }
        } catch (JacksonException malformed) {
            // Its message may quote a file name, so it is not kept as the cause.
            throw new IOException("The list of files is not valid");
        }
        InventoryLimits.check(entries.size(), bytes);
        return new UploadBatch(entries, body);
    }

    long bytes() {
        return entries.stream().mapToLong(Entry::size).sum();
    }

    List<InventoryFile> files() throws IOException {
        List<InventoryFile> files = new ArrayList<>();
        for (Entry entry : entries) {
            byte[] content = new byte[entry.size()];
            if (body.readNBytes(content, 0, content.length) < content.length) {
                throw new EOFException("The upload ended early");
            }
            files.add(new InventoryFile(entry.name(), content));
        }
        return files;
    }
}
