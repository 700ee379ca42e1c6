package io.faultline.ui.advisor;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// What runs in the VMs, where its parts have needs of their own.
final class WorkloadsForm extends Div {

    private final List<WorkloadRow> rows = new ArrayList<>();
    private final Div list = Pieces.div("list");
    private final NativeButton more = new NativeButton("Add workload");
    private Runnable change = () -> {};
    private int made;

    WorkloadsForm(List<Workload> workloads) {
        addClassName("workloads");
        workloads.forEach(this::add);
        more.addClickListener(_ -> {
            var none = Answer.<Long>unknown();
            add(new Workload("", Workload.Kind.OTHER, Map.of(), none, none)).focus();
        });
        more.addClassName("btn");
        add(list, more);
    }

    private WorkloadRow add(Workload workload) {
        var row = new WorkloadRow(workload, ++made, this::remove, () -> change.run());
        rows.add(row);
        list.add(row);
        return row;
    }

    private void remove(WorkloadRow row) {
        rows.remove(row);
        list.remove(row);
        more.focus();
        change.run();
    }

    void heard(Runnable listener) {
        change = listener;
    }

    List<Workload> told() {
        return rows.stream().map(WorkloadRow::told).toList();
    }
}
