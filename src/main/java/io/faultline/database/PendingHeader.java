package io.faultline.database;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.h2.mvstore.DataUtils;

/// The file header that H2 had yet to write when it crashed.
///
/// H2 writes a commit's chunk first and the header afterwards. The chunk may reuse the space of the chunk that the
/// old header names, or of one that follows it. Without the new header, H2 would silently open an older version.
final class PendingHeader {
    private static final int BLOCK = 4096;

    private PendingHeader() {}

    /// Returns the first two blocks of the file, with a header that names the chunk of the last write.
    ///
    /// @param header the file's first block
    /// @param writes the latest writes to the file, oldest first
    /// @return empty unless the last write is the newest chunk and the header is older
    static Optional<ByteBuffer> after(ByteBuffer header, List<WriteLog.Entry> writes) {
        Map<String, String> fields = fields(header, "H:2,");
        if (writes.isEmpty() || fields.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> chunk = chunkOf(writes.getLast());
        long version = versionOf(chunk);
        // Compaction also writes copies of older chunks.
        if (version <= versionOf(fields) || writes.stream().anyMatch(write -> versionOf(chunkOf(write)) > version)) {
            return Optional.empty();
        }
        fields.remove("clean");
        fields.remove("fletcher");
        fields.put("block", Long.toHexString(writes.getLast().at() / BLOCK));
        fields.put("chunk", Long.toHexString(DataUtils.readHexLong(chunk, "chunk", 0)));
        fields.put("version", Long.toHexString(version));
        return Optional.of(blocksOf(fields));
    }

    private static ByteBuffer blocksOf(Map<String, String> fields) {
        StringBuilder line = DataUtils.appendMap(new StringBuilder(), new HashMap<>(fields));
        byte[] checked = line.toString().getBytes(StandardCharsets.ISO_8859_1);
        DataUtils.appendMap(line, "fletcher", DataUtils.getFletcher32(checked, 0, checked.length));
        byte[] bytes = line.append('\n').toString().getBytes(StandardCharsets.ISO_8859_1);
        return ByteBuffer.allocate(2 * BLOCK).put(0, bytes).put(BLOCK, bytes);
    }

    private static Map<String, String> chunkOf(WriteLog.Entry write) {
        return fields(write.bytes(), "chunk:");
    }

    private static long versionOf(Map<String, String> fields) {
        return DataUtils.readHexLong(fields, "version", 0);
    }

    /// Returns the fields of the first line; none if it starts differently.
    private static Map<String, String> fields(ByteBuffer bytes, String start) {
        String text = StandardCharsets.ISO_8859_1
                .decode(bytes.slice(0, Math.min(BLOCK, bytes.limit())))
                .toString();
        int end = text.indexOf('\n');
        return text.startsWith(start) && end > 0
                ? DataUtils.parseMap(text.substring(0, end).strip())
                : Map.of();
    }
}
