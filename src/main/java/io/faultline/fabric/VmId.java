package io.faultline.fabric;

import io.faultline.kernel.Aside;

/// Name of a vm and its place in the table of vms.
///
/// @param name  nobody else has it here
/// @param shown what its host calls it, where that is another one: a replica has the name of its primary, which is
///              `SQL01` on HV01 and `SQL01@HV03` here; empty when it is the same
public record VmId(String name, int index, @Aside String shown) {
    public VmId {
        Names.check("vm", name, index);
    }

    public VmId(String name, int index) {
        this(name, index, "");
    }

    /// As Hyper-V shows it on its host.
    public String title() {
        return shown.isEmpty() ? name : shown;
    }

    @Override
    public String toString() {
        return name;
    }
}
