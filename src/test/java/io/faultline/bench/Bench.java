package io.faultline.bench;

import io.faultline.cli.ReleaseRecorder;
import io.faultline.testing.ReleasedFolders;
import io.faultline.workbench.AttemptsToKeep;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.opentest4j.TestAbortedException;

/// Measurements against the goals, `./faultline bench VERB`. None of them is a test: they take long, and a
/// busy machine bends them.
public final class Bench {
    private Bench() {}

    /// A benchmark that reports its results through [Goal].
    @FunctionalInterface
    interface Benchmark {
        void run() throws Exception;
    }

    public static void main(String[] args) {
        try {
            System.exit(exitCode(() -> run(args)));
        } catch (MissingProgramException | TestAbortedException missing) {
            System.err.println(missing.getMessage());
            System.exit(2);
        } catch (Exception failure) {
            failure.printStackTrace();
            System.exit(1); // the threads of a load generator would keep the JVM alive
        }
    }

    /// Runs the benchmark to its end and returns 1 if it missed a goal, otherwise 0.
    static int exitCode(Benchmark benchmark) throws Exception {
        int before = Goal.missed();
        benchmark.run();
        int missed = Goal.missed() - before;
        if (missed > 0) {
            System.out.println("Goals missed: " + missed);
        }
        return missed > 0 ? 1 : 0;
    }

    private static void recordRelease(Options options) throws Exception {
        Path checkout = Path.of(options.value("--baseline").orElse("../baseline"));
        FreshJvm.output(
                        List.of(),
                        FabricBench.classPathOf(checkout),
                        ReleaseRecorder.class,
                        ReleasedFolders.LATEST,
                        checkout)
                .forEach(System.out::println);
    }

    private static void run(String[] args) throws Exception {
        String verb = args.length == 0 ? "help" : args[0];
        String[] rest = Arrays.copyOfRange(args, Math.min(1, args.length), args.length);
        switch (verb) {
            case "kernel" -> KernelBench.run();
            case "fabric" -> FabricBench.run(Options.of(rest));
            case "loss" -> NodeLossBench.run();
            case "pool" -> PoolBench.run();
            case "replica" -> ReplicaBench.run();
            case "precopy" -> PreCopyBench.run();
            case "migrations" -> MigrationsBench.run();
            case "lab" -> LabBench.run(Options.of(rest));
            case "learners" -> LearnersBench.run(Options.of(rest));
            case "cluster" -> ClusterBench.run(Options.of(rest));
            case "desk" -> DeskBench.run(Options.of(rest));
            case "advise" -> AdviseBench.run(Options.of(rest));
            case "designs" -> DesignsBench.run(Options.of(rest));
            case "import" -> {
                ImportBench.run(Options.of(rest));
                FailureSweepBench.run(Options.of(rest));
                InventoryAssessmentBench.run(Options.of(rest));
            }
            case "console" -> ConsoleBench.run();
            case "powershell" -> PowerShellBench.run(List.of(rest));
            case "fuzz" -> FuzzBench.run(Options.of(rest));
            case "journeys" -> JourneysBench.run(List.of(rest));
            case "start" -> StartBench.run(Options.of(rest));
            case "swarm" -> SwarmBench.run(Options.of(rest));
            case "kill" -> KillBench.main(rest);
            case "windows" -> WindowsBench.run(Options.of(rest));
            case "record" -> recordRelease(Options.of(rest));
            case "keep" -> AttemptsToKeep.write(Path.of(rest.length == 0 ? "target/labs" : rest[0]));
            default -> {
                System.out.println("""
                        bench kernel                       the timer queue compared with a plain binary heap
                        bench fabric [--baseline DIR]      lab solutions, a host failure and a day of replication
                        bench loss                         a node of the largest cluster fails
                        bench pool                         a Storage Spaces Direct server fails, and volumes are repaired
                        bench replica                      500 VMs are replicated over a day
                        bench precopy                      live migration and disk mirrors compared with measured ones
                        bench migrations                   1,000 live migrations queued over 64 nodes
                        bench lab [--incidents]            opening an incident; replay, heap and cost of attempts, journal size
                        bench learners [--pages N]         a class of 1,000 open lab pages compared with one of 20
                        bench learners --costly N          200 pages, with and without N of them running costly scripts
                        bench learners --join              200 learners join a new server at once and start an exam
                        bench learners --mistakes          a class in which one command in five is mistyped
                        bench learners --sandboxes         200 changing sandboxes, with and without their panel
                        bench learners --undo              Undo compared with opening the lab
                        bench learners --overload          an exam of 200 while 3,000 more pages and 20 assessments are requested
                        bench learners --postgresql        the same on H2 and on PostgreSQL, and the database load per learner
                        bench learners --baseline DIR      the same on this and on another built checkout
                        bench cluster [--learners N --faults N --seed N --lease SECONDS]   three servers that fail
                        bench cluster --failover           only promotions of PostgreSQL standbys and stalled commits
                        bench desk [--baseline DIR]        exam deadline, regrade, grid and export of a large class
                        bench desk --final-exam            only the deadline of 200 builds
                        bench advise [--baseline DIR]      compared with another checkout; ten times the workloads or VMs
                        bench advise --what-if             only what-if answers and their start, compared with a full assessment
                        bench advise --visible-failure --baseline DIR   only the visible failure of a card for 700 VMs
                        bench designs [--customers N --seeds N --from N --full-size N]   generated customers, audited and replayed
                        bench import [--vms N --runs N]    20,000 VMs compared with fastexcel; every host failure of a cluster
                        bench console                      Tab completion in a large cluster, and the cost of a command
                        bench powershell [--record]        the console's language compared with an installed pwsh
                        bench fuzz [--seeds N]             a million random scripts for the console
                        bench start [--baseline DIR]       whole processes of run, advise and simulate, compared with another checkout
                            [--archive DIR]                the same for two unpacked archives
                        bench journeys [WINDOW] [LAB...]   every lab to its result in a browser, at 1280x720 and 1440x900
                        bench swarm [--seeds N]            random commands and faults, with invariants checked
                        bench kill [N]                     kills under load; every acknowledged command is looked up
                        bench kill --cuts [N]              power cuts on a simulated disk; every row is looked up
                        bench windows --archive ZIP --jdk DIR [--wine FILE]   faultline.cmd under Wine, with a JDK for Windows
                        bench record --baseline DIR        records the behavior of the last release from its built checkout
                        bench keep [FILE]                  writes sample data of this build, for later builds to open""");
                System.exit(verb.equals("help") ? 0 : 2);
            }
        }
    }
}
