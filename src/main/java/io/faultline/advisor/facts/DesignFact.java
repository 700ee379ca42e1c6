package io.faultline.advisor.facts;

import io.faultline.advisor.drools.DescribedFact;
import io.faultline.advisor.figure.FigureText;
import java.util.List;
import java.util.stream.Stream;

/// Figures that Java calculated for one design. Every implementation is a record whose components are [Figure]s.
public sealed interface DesignFact extends DescribedFact
        permits DesignLimits,
                DesignThresholds,
                DesignPolicy,
                DesignPolicy.PolicyRequirement,
                ArchitectureFact.ArchitectureUse,
                ArchitectureFact.ArchitectureOption,
                ArchitectureFact.DefaultHeadroom,
                ArchitectureFact.OrderedHosts,
                ArchitectureFact.OrderedProcessor,
                ArchitectureFact.UnprotectedGroups,
                ArchitectureFact.VendorChange,
                DesignLayout,
                DesignSites,
                DesignWindows,
                WindowsSupport,
                DesignRequirement,
                PrerequisiteFact,
                CurrentStateFact,
                VolumeReplication,
                VmRestriction,
                CpuCapacity,
                MemoryCapacity,
                PoolLayout,
                PoolCapacity,
                PoolTraffic,
                SecondSiteStorage,
                QuorumVotes,
                QuorumVotes.WhatIfFact,
                ProcessorMix,
                ProcessorMix.ProcessorMove,
                ProcessorMix.ModeFeatures,
                MigrationSetup,
                MigrationLoad,
                HostDrain,
                LinkLoad,
                InitialReplication,
                ReplicationSetup,
                ReplicaStatus,
                AzureChurn,
                RestoreHosts,
                BackupTransfer,
                BackupRestore,
                DataLossEstimate,
                DowntimeEstimate {

    /// Returns every record that implements this interface, also through a sealed subinterface.
    static List<Class<?>> recordTypes() {
        return Stream.of(DesignFact.class.getPermittedSubclasses())
                .<Class<?>>flatMap(type -> type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.of(type))
                .toList();
    }

    @Override
    default String words() {
        return String.join("; ", FigureText.describe(this, _ -> true));
    }
}
