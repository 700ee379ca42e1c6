package io.faultline.source;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A text as people, Windows and spreadsheets save it: UTF-8 with or without a mark, UTF-16 of either order, or a code
/// page of older programs. A file does not name its code page: it is guessed by which one makes words of it, and who
/// asks can be told the guess and offer the others.
///
/// @param guessed the code page, where the file left it open
public record SavedText(String text, Optional<CodePage> guessed) {

    private static final int ENOUGH = 20_000;

    /// What older programs of Windows write, the most common first.
    public enum CodePage {
        WESTERN("Western European", "windows-1252"),
        CENTRAL("Central European", "windows-1250"),
        CYRILLIC("Cyrillic", "windows-1251"),
        GREEK("Greek", "windows-1253"),
        TURKISH("Turkish", "windows-1254"),
        BALTIC("Baltic", "windows-1257"),
        HEBREW("Hebrew", "windows-1255"),
        ARABIC("Arabic", "windows-1256"),
        KOREAN("Korean", "x-windows-949", "EUC-KR"),
        JAPANESE("Japanese", "windows-31j"),
        CHINESE("Chinese", "GB18030", "GB2312"),
        DOS("Western European, of MS-DOS", "IBM850"),
        MAC("Western European, of a Mac", "x-MacRoman");

        private final String words;
        private final Charset charset;
        private final Charset everyday;

        CodePage(String words, String charset) {
            this(words, charset, charset);
        }

        /// @param everyday its part that nearly all words are written with; the rest would make words of anything
        CodePage(String words, String charset, String everyday) {
            this.words = words;
            this.charset = Charset.forName(charset);
            this.everyday = Charset.forName(everyday);
        }

        public String words() {
            return words;
        }
    }

    /// The text of a file, by its best guess.
    public static String read(Path file) throws IOException {
        return of(TextFileLimit.read(file)).text();
    }

    public static SavedText of(byte[] bytes) {
        if (starts(bytes, 0xEF, 0xBB, 0xBF)) {
            return sure(Utf8.read(bytes, 3));
        } else if (starts(bytes, 0xFF, 0xFE)) {
            return sure(new String(bytes, 2, bytes.length - 2, StandardCharsets.UTF_16LE));
        } else if (starts(bytes, 0xFE, 0xFF)) {
            return sure(new String(bytes, 2, bytes.length - 2, StandardCharsets.UTF_16BE));
        }
        return wide(bytes)
                .or(() -> Utf8.isMeant(bytes) ? Optional.of(sure(Utf8.read(bytes, 0))) : Optional.empty())
                .orElseGet(() -> guess(bytes));
    }

    /// The same file by a code page that somebody names.
    public static SavedText of(byte[] bytes, CodePage page) {
        return new SavedText(new String(bytes, page.charset), Optional.of(page));
    }

    private static SavedText sure(String text) {
        return new SavedText(text, Optional.empty());
    }

    private static boolean starts(byte[] bytes, int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (i >= bytes.length || (bytes[i] & 0xFF) != mark[i]) {
                return false;
            }
        }
        return true;
    }

    /// UTF-16 without a mark: every other byte of most texts is zero.
    private static Optional<SavedText> wide(byte[] bytes) {
        int[] zeros = new int[2];
        for (int i = 0; i < bytes.length; i++) {
            zeros[i & 1] += bytes[i] == 0 ? 1 : 0;
        }
        int most = Math.max(zeros[0], zeros[1]);
        if (bytes.length < 4 || most * 4 < bytes.length) {
            return Optional.empty();
        }
        Charset order = zeros[0] > zeros[1] ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
        return Optional.of(sure(new String(bytes, order)));
    }

    private static SavedText guess(byte[] bytes) {
        byte[] telling = telling(bytes);
        CodePage best = List.of(CodePage.values()).stream()
                .max(Comparator.comparingLong((CodePage page) -> Letters.likeness(new String(telling, page.everyday)))
                        .thenComparing(Comparator.reverseOrder()))
                .orElseThrow();
        return of(bytes, best);
    }

    /// The first lines that are not plain ASCII: no code page tells more by the others.
    private static byte[] telling(byte[] bytes) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        int start = 0;
        boolean plain = true;
        for (int i = 0; i < bytes.length && lines.size() < ENOUGH; i++) {
            plain &= bytes[i] >= 0;
            if (bytes[i] == '\n' || i == bytes.length - 1) {
                lines.write(bytes, start, plain ? 0 : i + 1 - start);
                start = i + 1;
                plain = true;
            }
        }
        return lines.toByteArray();
    }
}
