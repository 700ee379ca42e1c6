package io.faultline.authoring;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import tools.jackson.databind.json.JsonMapper;

/// The main class of the process that checks drafts. It reads one JSON [Request] per line of its standard input,
/// and answers with lines that begin with [#PROGRESS] and one that begins with [#REPORT].
public final class LintWorker {
    static final String PROGRESS = "progress ";
    static final String REPORT = "report ";
    static final JsonMapper JSON = new JsonMapper();

    private LintWorker() {}

    record Request(CheckKind kind, Map<String, String> files) {}

    public static void main(String[] args) throws IOException {
        var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Thread.setDefaultUncaughtExceptionHandler((_, _) -> Runtime.getRuntime().halt(1));
        // Checking on another thread lets this one notice at once when the server is gone.
        Executor checker = Executors.newSingleThreadExecutor();
        try {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                Request request = JSON.readValue(line, Request.class);
                checker.execute(() -> {
                    var report =
                            DraftLint.run(request.kind(), request.files(), percent -> out.println(PROGRESS + percent));
                    out.println(REPORT + JSON.writeValueAsString(report));
                });
            }
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }
}
