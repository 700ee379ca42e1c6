package io.faultline.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.store.fs.FilePath;

/// The first line of a database file: it names the newest piece that was written. Where that is missing, H2 takes an
/// older one without a word, and whatever came later is gone.
///
/// @param block where the piece begins, in pages
/// @param chunk its number, as it is written there too
/// @param clean whether the database was closed properly
record StoreHeader(long block, String chunk, boolean clean) {

    private static final int PAGE = 4096;
    private static final Pattern LINE =
            Pattern.compile("H:2,block:([0-9a-f]{1,12}),.*?\\bchunk:([0-9a-f]{1,8}),(clean:1)?.*", Pattern.DOTALL);
    private static final Pattern LENGTH = Pattern.compile(",len:([0-9a-f]{1,8})");

    /// @return empty when it is no database of H2
    static Optional<StoreHeader> of(FileChannel file) throws IOException {
        Matcher line = LINE.matcher(text(file, 0, 200));
        return line.matches()
                ? Optional.of(new StoreHeader(Long.parseLong(line.group(1), 16), line.group(2), line.group(3) != null))
                : Optional.empty();
    }

    /// Returns whether H2 can open the file without losing anything, as far as its header shows.
    ///
    /// After a crash the header may name a piece that has since been overwritten, or no piece yet.
    static boolean isPlausible(FilePath path) throws IOException {
        try (FileChannel file = path.open("r")) {
            Optional<StoreHeader> header = of(file);
            if (header.isEmpty()) {
                return text(file, 0, 20).startsWith("H:2,blockSize:");
            }
            return header.get().clean ? header.get().isTrueOf(file) : header.get().block * PAGE < file.size();
        }
    }

    boolean isTrueOf(FileChannel file) throws IOException {
        String piece = text(file, block * PAGE, 60);
        Matcher pages = LENGTH.matcher(piece);
        return piece.startsWith("chunk:" + chunk + ",")
                && (!pages.find() || (block + Long.parseLong(pages.group(1), 16)) * PAGE <= file.size());
    }

    private static String text(FileChannel file, long at, int length) throws IOException {
        var bytes = new byte[length];
        int read = Math.max(0, file.read(ByteBuffer.wrap(bytes), at));
        return new String(bytes, 0, read, StandardCharsets.ISO_8859_1);
    }
}
