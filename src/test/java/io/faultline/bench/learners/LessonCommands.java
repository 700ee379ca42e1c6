package io.faultline.bench.learners;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// What the learners of a [Lesson] type.
@NullMarked
final class LessonCommands {
    static final List<String> LINES = List.of(
            "Move-ClusterVirtualMachineRole -Name SQL01 -Node HV02 -MigrationType Live",
            "Get-ClusterNode",
            "Suspend-ClusterNode -Name HV03 -Drain",
            "Get-VM",
            "Stop-VM -Name WEB02",
            "Resume-ClusterNode -Name HV03",
            "Get-ClusterGroup",
            "Start-VM -Name WEB02",
            "Move-ClusterVirtualMachineRole -Name SQL01 -Node HV01 -MigrationType Live",
            "Get-ClusterNetwork",
            "Move-ClusterVirtualMachineRole -Name APP01 -Node HV03 -MigrationType Live",
            "Get-ClusterSharedVolume");

    /// Scripts that use up the operations, the stack or the memory of a console, and a command too long to store.
    static final List<String> COSTLY = List.of(
            "$a=1..90000; @($a | ? { $a -contains -1 }).Count",
            "('ab'*5000) -match '^(a|b)*$'",
            "$a = 1..20000 | % { ('x'*90000)+$_ }",
            "$a = 1..5000 | % { ,(1..90000) }",
            "Checkpoint-VM SQL01 -SnapshotName ('x' * 100000)");

    /// It fails, which makes a guided lab search for a dead end.
    static final String MISTAKE = "Move-ClusterVirtualMachineRole -Name SQL1 -Node HV02 -MigrationType Live";

    private LessonCommands() {}
}
