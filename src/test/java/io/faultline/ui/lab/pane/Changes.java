package io.faultline.ui.lab.pane;

import static io.faultline.testing.VmPlan.vm;

import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.task.UpdatingOptions;
import io.faultline.fabric.vm.StopKind;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Stories in which nodes and clusters come and go while the screen is open.
public final class Changes {
    private Changes() {}

    /// @param seen called whenever something has changed
    public static Story ofMembership(Consumer<Story> seen) {
        Story story =
                Story.of(Fabrics.cluster(4, vm("SQL01").on("HV01"), vm("WEB01").on("HV02")));
        seen.accept(story);
        story.failsPower("HV04").advance(Duration.ofSeconds(5));
        seen.accept(story);
        story.settle().when(new OperatorCommand.RemoveNode(story.host("HV04")));
        seen.accept(story);
        story.when(new OperatorCommand.RemoveNode(story.host("HV01"))).advance(Duration.ofSeconds(3));
        seen.accept(story);
        story.settle().when(new OperatorCommand.RemoveRole(story.vm("SQL01"), true));
        story.when(new OperatorCommand.RemoveRole(story.vm("WEB01"), true));
        for (String name : List.of("SQL01", "WEB01")) {
            story.when(new OperatorCommand.StopVm(story.vm(name), StopKind.TURN_OFF));
            story.when(new HardwareCommand.RemoveVm(story.vm(name)));
        }
        story.when(new OperatorCommand.RemoveCluster(
                story.state().clusters().getFirst().id()));
        seen.accept(story);
        story.when(new OperatorCommand.CreateCluster(
                "CLU2", List.of(story.host("HV01"), story.host("HV02"), story.host("HV03")), false));
        story.failsPower("HV02").failsPower("HV01").advance(Duration.ofSeconds(20));
        seen.accept(story);
        return story;
    }

    /// An updating run, and an upgrade of one node.
    public static Story ofSoftware(Consumer<Story> seen) {
        Story story =
                Story.of(Fabrics.cluster(3, vm("SQL01").on("HV01"), vm("WEB01").on("HV02")));
        story.when(new OperatorCommand.StartUpdatingRun(
                story.state().clusters().getFirst().id(), UpdatingOptions.USUAL));
        for (int i = 0; i < 40; i++) {
            story.advance(Duration.ofMinutes(1));
            seen.accept(story);
        }
        story.when(new OperatorCommand.RemoveNode(story.host("HV03"))).settle();
        story.when(new OperatorCommand.InstallHost(story.host("HV03"), WindowsVersion.WS2025));
        seen.accept(story);
        story.settle()
                .when(new OperatorCommand.AddNode(
                        story.state().clusters().getFirst().id(), story.host("HV03")));
        seen.accept(story);
        return story;
    }
}
