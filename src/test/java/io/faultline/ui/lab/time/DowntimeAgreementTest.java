package io.faultline.ui.lab.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.VmId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.lab.view.LabView;
import io.faultline.lab.view.UserOutages;
import io.faultline.ui.fabric.view.SegmentView;
import io.faultline.ui.lab.pane.ReferenceHistory;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The timeline shows each outage with the length that lab checks and the comparison of tries measure.
@Tag("long")
@NullMarked
class DowntimeAgreementTest {
    @Test
    void everyOutageOfTheReferenceSolutionsHasItsMeasuredLengthOnTheTimeline() {
        List<String> differences = new ArrayList<>();
        int outages = 0;
        for (ReferenceHistory history : ReferenceHistory.all()) {
            var book = new LaneBook(history.states().getLast());
            UserOutages log = UserOutages.NONE;
            Set<VmId> wasOnline = new HashSet<>();
            Map<VmId, Long> downSince = new HashMap<>();
            for (int i = 0; i < history.events().size(); i++) {
                long now = history.events().get(i).at().micros();
                book.hear(List.of(history.events().get(i)));
                if (i + 1 < history.events().size()
                        && history.events().get(i + 1).at().micros() == now) {
                    continue;
                }
                FabricState state = history.states().get(i);
                log = log.after(state, history.events().get(i).at());
                for (Vm vm : state.vms()) {
                    if (!LabView.isOnline(state, vm)) {
                        if (wasOnline.remove(vm.id())) {
                            downSince.put(vm.id(), now);
                        }
                        continue;
                    }
                    wasOnline.add(vm.id());
                    Long since = downSince.remove(vm.id());
                    if (since != null && state.replicas().of(vm.id()).isEmpty()) {
                        outages++;
                        String measured = Units.elapsed((now - since) / 1e6);
                        List<SegmentView> shown = Objects.requireNonNull(
                                        book.vms.get(vm.id().index()))
                                .lane
                                .segments(since, log.of(vm.id().title()));
                        if (shown.stream().noneMatch(one -> measured.equals(one.downtime()))) {
                            differences.add(
                                    history.lab() + ", " + vm.id() + ", " + measured + " from " + since + ": " + shown);
                        }
                    }
                }
            }
        }
        assertThat(differences).isEmpty();
        assertThat(outages).isGreaterThan(50);
    }
}
