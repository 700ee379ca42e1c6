package io.faultline.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/// The file system `cut:` of H2: a disk that may lose its power. What was synced is sure; of what came after, any part
/// survives, page by page. It says before each write what would be left of it, and goes on.
public final class CutDisk extends FilePathWrapper {

    private static final int PAGE = 4096;
    private static final Map<String, Kept> FILES = new HashMap<>();
    private static Runnable beforeWrite = () -> {};

    /// A page as it was written, or a new length of the file.
    private record Change(long at, byte[] page) {}

    /// @param sure page by page
    /// @param since what nobody has synced
    private record Kept(Map<Long, byte[]> sure, List<Change> since, boolean deleted) {
        Kept() {
            this(new TreeMap<>(), new ArrayList<>(), false);
        }

        Kept copy(boolean gone) {
            return new Kept(new TreeMap<>(sure), new ArrayList<>(since), gone);
        }

        void change(Change change) {
            since.add(change);
        }

        void sync() {
            since.forEach(change -> apply(sure, change));
            since.clear();
        }
    }

    /// What was sure and what was not at one moment.
    public record Moment(Map<String, Kept> files) {

        /// Writes what a power cut would have left into a folder.
        public void leave(Random random, String folder) throws IOException {
            double kept = random.nextInt(5) / 4.0;
            for (var file : new TreeMap<>(files).entrySet()) {
                if (file.getValue().deleted() && random.nextBoolean()) {
                    continue;
                }
                Map<Long, byte[]> pages = new TreeMap<>(file.getValue().sure());
                for (Change change : file.getValue().since()) {
                    if (random.nextDouble() < kept) {
                        apply(pages, change);
                    }
                }
                FilePath path = FilePath.get(
                        folder + file.getKey().substring(file.getKey().lastIndexOf('/')));
                try (FileChannel out = path.open("rw")) {
                    for (var page : pages.entrySet()) {
                        out.write(ByteBuffer.wrap(page.getValue()), page.getKey() * PAGE);
                    }
                    out.force(true);
                }
            }
        }
    }

    public static void register(Runnable before) {
        FilePath.register(new CutDisk());
        synchronized (FILES) {
            FILES.clear();
            beforeWrite = before;
        }
    }

    public static Moment now() {
        synchronized (FILES) {
            Map<String, Kept> files = new HashMap<>();
            FILES.forEach((name, kept) -> files.put(name, kept.copy(kept.deleted())));
            return new Moment(files);
        }
    }

    private static void apply(Map<Long, byte[]> pages, Change change) {
        if (change.page().length > 0) {
            pages.put(change.at(), change.page());
        } else {
            pages.keySet().removeIf(page -> page >= change.at());
        }
    }

    @Override
    public String getScheme() {
        return "cut";
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        synchronized (FILES) {
            Kept known = FILES.get(name);
            if (known == null || known.deleted()) {
                FILES.put(name, new Kept());
            }
        }
        return new File(name, getBase().open(mode));
    }

    @Override
    public void delete() {
        synchronized (FILES) {
            FILES.computeIfPresent(name, (_, kept) -> kept.copy(true));
            super.delete();
        }
    }

    private static final class File extends FileBaseDefault {
        private final String name;
        private final FileChannel base;

        File(String name, FileChannel base) {
            this.name = name;
            this.base = base;
        }

        private Kept kept() {
            return Objects.requireNonNull(FILES.get(name));
        }

        @Override
        public long size() throws IOException {
            return base.size();
        }

        @Override
        public int read(ByteBuffer into, long at) throws IOException {
            return base.read(into, at);
        }

        /// The cut may come while it is written, so it is among what is not sure before anybody is asked.
        @Override
        public int write(ByteBuffer from, long at) throws IOException {
            synchronized (FILES) {
                int written = base.write(from, at);
                for (long page = at / PAGE; page * PAGE < at + written; page++) {
                    ByteBuffer whole = ByteBuffer.allocate(PAGE);
                    base.read(whole, page * PAGE);
                    kept().change(new Change(page, whole.array()));
                }
                beforeWrite.run();
                return written;
            }
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            synchronized (FILES) {
                base.truncate(size);
                kept().change(new Change(size / PAGE, new byte[0]));
            }
        }

        @Override
        public void force(boolean metaData) {
            synchronized (FILES) {
                kept().sync();
            }
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return base.tryLock(position, size, shared);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            base.close();
        }
    }
}
