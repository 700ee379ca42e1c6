package io.faultline.fabric.state;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Rows;
import io.faultline.fabric.VmId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmLoad;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.kernel.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// All VMs, and what follows from them: kept beside them, so that asking a host costs its own VMs and not everybody's.
///
/// @param loads    what the guest of each does to its memory, by the index of the VM
/// @param index    VMs by name
/// @param guests   VMs of each host, by the index of the host, in order of their own
/// @param held     bytes of memory that they hold there, by the index of the host
/// @param leftOver how many VMs no node could take
public record Residents(
        Rows<Vm> rows, Table<VmLoad> loads, VmIndex index, Table<List<VmId>> guests, Table<Long> held, int leftOver) {

    static Residents of(Table<Host> hosts, Table<Vm> described) {
        Table<Vm> vms = alike(described);
        List<VmLoad> loads =
                vms.stream().map(vm -> vm.spec().memory().atFirst()).toList();
        return new Residents(Rows.of(vms), Table.of(loads), VmIndex.of(vms), Table.empty(), Table.empty(), 0)
                .counted(hosts);
    }

    /// VMs that are set alike share what is set: thousands of them stay small.
    private static Table<Vm> alike(Table<Vm> vms) {
        Map<VmSpec, VmSpec> specs = new LinkedHashMap<>();
        return Table.of(vms.stream()
                .map(vm -> vm.withSpec(specs.computeIfAbsent(vm.spec(), spec -> spec)))
                .toList());
    }

    /// The same VMs, with what follows from them worked out anew.
    public Residents counted(Table<Host> hosts) {
        List<Vm> all = vms();
        List<Long> held = new ArrayList<>(Collections.nCopies(hosts.size(), 0L));
        int waiting = 0;
        for (Vm vm : all) {
            held.set(vm.owner().index(), held.get(vm.owner().index()) + vm.memoryHeld());
            waiting += vm.isLeftOver() ? 1 : 0;
        }
        return new Residents(rows, loads, index, Guests.of(hosts, all), Table.of(held), waiting);
    }

    /// @param was the same VM as it is now
    Residents with(Vm was, Vm next) {
        int place = next.id().index();
        int waiting = leftOver + (next.isLeftOver() ? 1 : 0) - (was.isLeftOver() ? 1 : 0);
        Rows<Vm> now = rows.with(place, next);
        if (was.owner().index() != next.owner().index()) {
            Table<List<VmId>> moved = Guests.moved(guests, next.id(), was.owner(), next.owner());
            return new Residents(
                    now,
                    loads,
                    index,
                    moved,
                    more(more(held, was.owner(), -was.memoryHeld()), next.owner(), next.memoryHeld()),
                    waiting);
        }
        return new Residents(
                now, loads, index, guests, more(held, next.owner(), next.memoryHeld() - was.memoryHeld()), waiting);
    }

    Residents withLoads(Table<VmLoad> next) {
        return new Residents(rows, next, index, guests, held, leftOver);
    }

    /// Those that are there.
    List<Vm> vms() {
        return rows.there();
    }

    /// With one more, which is off; its index is the number of VMs so far.
    Residents plus(Vm vm) {
        return new Residents(
                rows.with(vm.id().index(), vm),
                loads.plus(vm.spec().memory().atFirst()),
                index.plus(vm.id()),
                Guests.plus(guests, vm.id(), vm.owner()),
                held,
                leftOver);
    }

    /// Returns the VMs with this unique name (`SQL01@HV03`), whatever its case, in order of their indexes.
    public Stream<Vm> named(String name) {
        return index.named(name).map(id -> rows.all().get(id.index()));
    }

    /// With many more, whose indexes continue the table. The indexes by name and host are rebuilt once.
    public Residents plusAll(Table<Host> hosts, List<Vm> added) {
        Rows<Vm> moreRows = rows;
        Table<VmLoad> moreLoads = loads;
        for (Vm vm : added) {
            moreRows = moreRows.with(vm.id().index(), vm);
            moreLoads = moreLoads.plus(vm.spec().memory().atFirst());
        }
        return new Residents(moreRows, moreLoads, VmIndex.of(moreRows.there()), guests, held, leftOver).counted(hosts);
    }

    /// Without one that is off.
    Residents without(Vm vm) {
        return new Residents(
                rows.without(vm.id().index()),
                loads,
                index.minus(vm.id()),
                Guests.minus(guests, vm.id(), vm.owner()),
                held,
                leftOver - (vm.isLeftOver() ? 1 : 0));
    }

    private static Table<Long> more(Table<Long> held, HostId host, long bytes) {
        return bytes == 0 ? held : held.with(host.index(), held.get(host.index()) + bytes);
    }

    /// Lists a deleted VM again. Any other VM is left as it is.
    public Residents restoring(Vm vm) {
        return !rows.removed().contains(vm.id().index())
                ? this
                : new Residents(
                        rows.restoring(vm.id().index()),
                        loads,
                        index.plus(vm.id()),
                        Guests.plus(guests, vm.id(), vm.owner()),
                        held,
                        leftOver + (vm.isLeftOver() ? 1 : 0));
    }
}
