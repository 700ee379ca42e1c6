package io.faultline.ui.lab.storage;

import com.vaadin.flow.component.html.NativeButton;
import io.faultline.fabric.VirtualDiskId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.pool.ThinGrowth;
import io.faultline.pool.VolumePlan;
import io.faultline.ui.fabric.pool.OutlookView;
import io.faultline.ui.fabric.pool.PoolPicture;
import io.faultline.ui.fabric.pool.PoolView;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.menus.ObjectMenu;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.SeenPane;
import io.faultline.ui.lab.words.Chosen;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.view.Aid;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The pool of a cluster, its volumes and its drives, and what can be done to them. Nothing is worked out while nobody
/// sees it, or while nothing has changed.
public final class PoolPane extends SeenPane {
    private final Bench bench;

    private final ObjectMenu menu;
    private final RoomNote room = new RoomNote();
    private final SpeedChart speeds = new SpeedChart();
    private final PoolPicture picture = new PoolPicture();
    private final NativeButton make = new NativeButton("New volume…", click -> plan());
    private final Prospects prospects = new Prospects();
    private Optional<VolumePlan> planned = Optional.empty();
    private Optional<VirtualDiskId> chosen = Optional.empty();
    private Letters letters = new Letters(List.of());
    private @Nullable PoolView shown;

    public PoolPane(Bench bench, Attempt attempt) {
        this.bench = bench;

        this.menu = new ObjectMenu(bench);
        addClassName("pool-pane");
        make.addClassNames("btn", "small");
        picture.offer(make);
        picture.onSelect(thing -> bench.select(Optional.of(thing)));
        picture.onMenu(asked -> last().ifPresent(now -> menu.open(asked.thing(), now, asked.x(), asked.y())));
        add(room, picture, speeds);
    }

    /// Whether there is anything to show here.
    private static boolean isOffered(Glance glance) {
        return !glance.view().state().storage().pools().isEmpty();
    }

    private void plan() {
        last().filter(PoolPane::isOffered)
                .ifPresent(now -> NewVolumeDialog.of(bench, now, this::preview, bench.allows(Aid.FORECASTS))
                        .open());
    }

    /// Draws a volume as it would be; with none, only what is.
    private void preview(Optional<VolumePlan> plan) {
        planned = plan;
        last().ifPresent(this::draw);
    }

    /// Only jobs go on while nothing happens, and thin volumes grow.
    @Override
    protected void goOn(Glance later) {
        speeds.show(later, chosen.map(VirtualDiskId::name).orElse(""));
        if (later.view().state().storage().isThin()) {
            draw(later);
            return;
        }
        PoolView before = shown;
        if (before != null && !before.jobs().isEmpty()) {
            PoolView now = before.with(JobViews.of(later.view()));
            if (!now.jobs().equals(before.jobs())) {
                shown = now;
                picture.show(now);
            }
        }
    }

    @Override
    protected void draw(Glance glance) {
        if (!isOffered(glance)) {
            return;
        }
        FabricState state = ThinGrowth.at(glance.view().state(), glance.view().now());
        StoragePool pool = Chosen.pool(state, bench.selected());
        room.show(state, pool, glance.view().now());
        make.setVisible(!bench.isReadOnly());
        Optional<Thing> selected = bench.selected();
        picture.select(selected.orElse(null));
        boolean tells = bench.allows(Aid.FORECASTS);
        List<OutlookView> outlook = tells ? prospects.of(glance.view().state(), pool) : List.of();
        FabricState with = planned.filter(plan -> plan.place(state, pool).isPresent())
                .map(plan -> plan.made(state, pool))
                .orElse(state);
        Optional<VirtualDiskId> plan = with == state
                ? Optional.empty()
                : Optional.of(with.storage().disks().getLast().id());
        PoolView now = PoolViews.of(glance.view(), with, pool, looked(state, pool, selected, plan), tells, outlook);
        shown = now;
        picture.show(now);
        speeds.show(glance, chosen.map(VirtualDiskId::name).orElse(""));
    }

    private Looked looked(FabricState state, StoragePool pool, Optional<Thing> selected, Optional<VirtualDiskId> plan) {
        Optional<VirtualDisk> asked = selected.filter(thing -> thing.kind().equals("volume"))
                .flatMap(thing -> disk(state, pool, thing.name()));
        Optional<VirtualDisk> disk = asked.or(() -> chosen.flatMap(id -> disk(state, pool, id.name())))
                .or(() -> state.storage().disks().stream()
                        .filter(any -> any.pool().equals(pool.id()))
                        .findFirst());
        Optional<VirtualDiskId> id = disk.map(VirtualDisk::id);
        if (!id.equals(chosen)) {
            chosen = id;
            letters = disk.map(now -> Letters.of(now.layout())).orElseGet(() -> new Letters(List.of()));
        }
        Optional<Drive> drive = selected.filter(thing -> thing.kind().equals("drive"))
                .flatMap(thing -> Things.drive(state, thing.name()));
        return new Looked(disk, letters, drive, plan);
    }

    private static Optional<VirtualDisk> disk(FabricState state, StoragePool pool, String name) {
        return state.storage().disks().stream()
                .filter(disk ->
                        disk.pool().equals(pool.id()) && disk.id().name().equals(name))
                .findFirst();
    }
}
