package io.faultline.launcher;

import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Installs Debian packages in CI or with the user's consent. Otherwise it prints the command.
///
/// @param aptGet the words that start `apt-get` as root; empty on a system without it
/// @param consent answers a yes-or-no question
record PackageInstaller(List<String> aptGet, Predicate<String> consent, PrintStream out) {

    static PackageInstaller ofThisComputer() {
        boolean ci = TestPlan.isCi(System.getenv());
        List<String> sudo = ci ? List.of("sudo", "-n", "apt-get") : List.of("sudo", "apt-get");
        List<String> aptGet = System.getProperty("user.name").equals("root") ? List.of("apt-get") : sudo;
        return new PackageInstaller(
                Programs.find("apt-get").isPresent() ? aptGet : List.of(), question -> ci || ask(question), System.err);
    }

    /// Installs the first of the packages that can be installed.
    ///
    /// @param program what the packages provide, as the subject of a sentence
    void offer(String program, String... packages) throws IOException {
        if (aptGet.isEmpty()) {
            out.println(program + " was not found. Install it to run the tests that need it.");
            return;
        }
        if (Programs.find(aptGet.getFirst()).isPresent()
                && consent.test(program + " was not found. Install it with apt-get? [y/N] ")) {
            for (String name : packages) {
                if (install(name)) {
                    return;
                }
            }
        }
        out.println(program + " was not found. To install it, run: " + String.join(" ", aptGet) + " install "
                + packages[packages.length - 1]);
    }

    private boolean install(String name) throws IOException {
        out.println("Installing " + name + " ...");
        if (run("install", "-y", name).succeeded()) {
            return true;
        }
        run("update");
        Programs.Result result = run("install", "-y", name);
        if (!result.succeeded()) {
            out.print(result.output());
        }
        return result.succeeded();
    }

    private Programs.Result run(String... arguments) throws IOException {
        var command = new ArrayList<>(aptGet);
        command.add("-qq");
        command.addAll(List.of(arguments));
        return Programs.capture(new ProcessBuilder(command));
    }

    private static boolean ask(String question) {
        return Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .map(console -> console.readLine("%s", question))
                .filter(answer -> answer.strip().matches("(?i)y|yes"))
                .isPresent();
    }
}
