package io.faultline.cli;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// A command line that has been run.
///
/// @param code how it ended
public record Ran(int code, String out, String err) {
    public static Ran by(String... line) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        ByteArrayOutputStream wrong = new ByteArrayOutputStream();
        try (PrintStream one = new PrintStream(told, true, StandardCharsets.UTF_8);
                PrintStream other = new PrintStream(wrong, true, StandardCharsets.UTF_8)) {
            System.setOut(one);
            System.setErr(other);
            int code = Main.execute(line);
            return new Ran(code, text(told), text(wrong));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    /// What it wrote, errors too.
    String said() {
        return out + err;
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8).replace("\r\n", "\n");
    }
}
