package io.faultline.advisor;

import java.util.List;

/// What the hosts belong to and can carry, and what may come.
///
/// @param domain     whether the hosts are members of a domain; in a workgroup otherwise
/// @param hostMemory bytes in each host
/// @param vmMemory   bytes that all VMs together have
/// @param largestVm  bytes of the VM with the most memory
/// @param newHosts   processors of hosts that are to replace those that are there
/// @param buy        what may be bought
public record Means(
        Told domain,
        Answer<Long> hostMemory,
        Answer<Long> vmMemory,
        Answer<Long> largestVm,
        Answer<Processor> newHosts,
        Answer<List<Piece>> buy) {

    public boolean mayBuy(Piece piece) {
        return buy.or(List.of()).contains(piece);
    }
}
