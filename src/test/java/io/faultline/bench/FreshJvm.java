package io.faultline.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Runs a main class in processes of their own, since one process warms in its own way and keeps to it. The last line
/// that each prints is numbers; what is given back is the median of each column.
final class FreshJvm {
    static final int TIMES = 3;
    /// As the launcher starts the server.
    static final String SERVER = "-XX:+UseG1GC";

    private FreshJvm() {}

    static double[] medians(Class<?> main, Object... args) throws IOException, InterruptedException {
        return medians(TIMES, main, args);
    }

    static double[] medians(int times, Class<?> main, Object... args) throws IOException, InterruptedException {
        List<double[]> rows = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            rows.add(numbers(System.getProperty("java.class.path"), main, args));
        }
        return medians(rows);
    }

    static double[] medians(List<double[]> rows) {
        double[] medians = new double[rows.getFirst().length];
        for (int column = 0; column < medians.length; column++) {
            int at = column;
            double[] sorted = rows.stream().mapToDouble(row -> row[at]).sorted().toArray();
            medians[column] = sorted[sorted.length / 2];
        }
        return medians;
    }

    static double[] numbers(String classPath, Class<?> main, Object... args) throws IOException, InterruptedException {
        String last = output(List.of(), classPath, main, args).getLast();
        return Arrays.stream(last.split(" ")).mapToDouble(Double::parseDouble).toArray();
    }

    /// Runs the class once with the server's JVM options and the given ones, and returns the lines of its standard
    /// output.
    ///
    /// @throws IllegalStateException if the process fails or prints nothing
    static List<String> output(List<String> options, String classPath, Class<?> main, Object... args)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:+UseCompactObjectHeaders");
        command.add(SERVER);
        command.addAll(options);
        command.add("--enable-native-access=ALL-UNNAMED");
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.add("-cp");
        command.add(classPath);
        command.add(main.getName());
        Arrays.stream(args).map(Object::toString).forEach(command::add);
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0 || out.isEmpty()) {
            throw new IllegalStateException(
                    String.join(" ", command.subList(command.indexOf(main.getName()), command.size())) + " failed: "
                            + out);
        }
        return out.lines().toList();
    }
}
