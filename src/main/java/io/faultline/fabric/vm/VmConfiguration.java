package io.faultline.fabric.vm;

/// The virtual hardware that a checkpoint or an export stores.
public record VmConfiguration(VmMemory memory, VmHardware hardware, VmGuest guest) {
    public static VmConfiguration of(VmSpec spec) {
        return new VmConfiguration(spec.memory(), spec.hardware(), spec.guest());
    }

    /// Returns a VM with this hardware. Its folders, version, automatic actions and checkpoint type stay as they are.
    public VmSpec applyTo(VmSpec spec) {
        VmSettings current = spec.hardware().settings();
        VmSettings settings = hardware.settings()
                .withFolders(current.folders())
                .withActions(current.startAction(), current.stopAction())
                .withCheckpointType(current.checkpointType());
        return spec.withMemory(memory)
                .withGuest(guest)
                .withHardware(hardware.withConfiguration(spec.hardware().configuration())
                        .withSettings(settings));
    }
}
