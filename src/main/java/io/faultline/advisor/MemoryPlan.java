package io.faultline.advisor;

/// Whether the VMs still fit when one host is gone, or a whole site of a cluster that spans two. Each host keeps a
/// share for itself; how much is chosen.
///
/// @param usable bytes for VMs on the hosts that are left
/// @param wanted bytes that all VMs have
/// @param roomOfOne bytes for VMs on one host
/// @param largest   bytes of the largest VM; 0: not known
public record MemoryPlan(int hosts, long usable, long wanted, long roomOfOne, long largest) {

    /// Returns whether the VMs of a failed host fit on the others: as the scenario states, or else as calculated.
    public static Told hasSpareMemory(Holdings have, ProductLimits limits) {
        return have.spareMemoryForOneHost() == Told.UNKNOWN
                ? of(have, limits).holds(MemoryPlan::fits)
                : have.spareMemoryForOneHost();
    }

    static Answer<MemoryPlan> of(Holdings have, ProductLimits limits) {
        Means means = have.means();
        if (have.nodes() instanceof Answer.Known<Integer>(Integer hosts)
                && means.hostMemory() instanceof Answer.Known<Long>(Long memory)
                && means.vmMemory() instanceof Answer.Known<Long>(Long wanted)) {
            long room = Math.max(0, memory - limits.get(ProductLimit.HOST_MEMORY_RESERVE));
            int here = have.hosts().or(hosts);
            int lost = have.stretched() == Told.YES ? Math.max(here, hosts - here) : 1;
            return Answer.of(new MemoryPlan(
                    hosts,
                    (hosts - lost) * room,
                    wanted,
                    room,
                    means.largestVm().or(0L)));
        }
        return Answer.unknown();
    }

    public boolean fits() {
        return wanted <= usable && largest <= roomOfOne;
    }
}
