package io.faultline.ui.lab.storage;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.pool.PoolSpace;
import io.faultline.pool.Replacement;
import io.faultline.pool.Tolerance;
import io.faultline.pool.VolumePlan;
import io.faultline.ui.lab.words.Things;
import io.faultline.ui.lab.words.Tolerances;
import io.faultline.units.Units;
import java.util.List;

/// What a volume would take, leave and survive, worked out as if it were there.
final class VolumeForecast extends Div {
    private final boolean tells;

    /// @param tells whether it may say what the volume would survive
    VolumeForecast(boolean tells) {
        this.tells = tells;
        addClassName("volume-forecast");
    }

    void clear() {
        removeAll();
    }

    void show(FabricState state, StoragePool pool, VolumePlan plan) {
        FabricState with = plan.made(state, pool);
        VirtualDisk disk = with.storage().disks().getLast();
        double free = PoolSpace.room(state, pool).freeInAll();
        double left = PoolSpace.room(with, pool).freeInAll();
        double reserve = PoolSpace.of(state, pool.id()).reserveBytes();
        removeAll();
        add(sum(plan.sizeBytes(), PoolSpace.footprint(with, disk), free, left));
        if (tells) {
            int broken = Replacement.due(with, pool).size();
            List<Tolerance> later =
                    broken == 0 ? List.of() : Tolerance.of(Replacement.done(with, pool), pool, disk.id());
            add(survives(
                    plan.name(),
                    Tolerance.of(with, pool, disk.id()),
                    later,
                    broken == 1 ? "drive replaced" : "drives replaced"));
        }
        if (left < reserve) {
            Paragraph note = new Paragraph(Units.size(left)
                    + " of remaining capacity is less than the recommended reserve of " + Units.size(reserve)
                    + ". After a failure, there might not be enough space to repair all data.");
            note.addClassName("volume-note");
            add(note);
        }
    }

    /// "4 TB for you, takes 12 TB of 20 TB free, leaves 8 TB"
    private static Paragraph sum(double size, double footprint, double free, double left) {
        Paragraph sum = new Paragraph();
        sum.addClassName("volume-sum");
        sum.add(
                figure(size),
                new Span("usable, with a footprint of"),
                figure(footprint),
                new Span("of " + Units.size(free) + " free, leaving"),
                figure(left));
        return sum;
    }

    private static Span figure(double bytes) {
        Span figure = new Span(Units.size(bytes));
        figure.addClassNames("num", "volume-figure");
        return figure;
    }

    /// @param later the same losses when everything is repaired; none when that makes no difference
    private static NativeTable survives(String name, List<Tolerance> now, List<Tolerance> later, String when) {
        NativeTable table = new NativeTable();
        table.addClassName("volume-survives");
        NativeTableRow heads =
                new NativeTableRow(head("col", "Failures that " + name + " can tolerate"), head("col", "now"));
        table.getHead().add(heads);
        if (!later.isEmpty()) {
            heads.add(head("col", when));
        }
        for (Tolerance tolerance : now) {
            NativeTableRow row = new NativeTableRow(head("row", Tolerances.loss(tolerance.loss())), cell(tolerance));
            later.stream().filter(other -> other.loss() == tolerance.loss()).forEach(other -> row.add(cell(other)));
            table.getBody().add(row);
        }
        return table;
    }

    private static NativeTableCell cell(Tolerance tolerance) {
        return new NativeTableCell(Things.word(Tolerances.verdict(tolerance)));
    }

    private static NativeTableHeaderCell head(String scope, String text) {
        NativeTableHeaderCell head = new NativeTableHeaderCell(text);
        head.getElement().setAttribute("scope", scope);
        return head;
    }
}
