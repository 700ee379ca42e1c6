package io.faultline.ui.lab.time;

import io.faultline.fabric.VmId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.lab.view.DowntimeLog;
import io.faultline.ui.fabric.text.DisplayNames;
import io.faultline.ui.fabric.view.LaneView;
import io.faultline.ui.fabric.view.LanesView;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.MarkView;
import io.faultline.ui.fabric.view.PastCommandView;
import io.faultline.ui.fabric.view.RunView;
import io.faultline.ui.fabric.view.SegmentView;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.pane.Decision;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.SimulatorOnly;
import io.faultline.ui.lab.words.EnvironmentSize;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.lab.words.States;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.CommandLine;
import io.faultline.workbench.model.HiddenSetup;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The timeline, from the events so far and the timers to come. Events are read once each.
public final class LanesViews {
    private static final int HOSTS = 8;
    private static final int HOSTS_IF_LARGE = 2;
    private static final int VOLUMES = 6;
    private static final int VOLUMES_OF_MANY = 2;
    private static final int VMS = 6;
    private static final int COMMANDS = 30;

    /// Puts the hosts to which nothing has happened below the VMs, because the panel shows only a few lanes.
    private static final int UNCHANGED_ORDER = 50_000;

    private final LocalTime startsAt;
    private @Nullable LaneBook book;
    private SortedMap<String, PastCommandView> shownCommands = new TreeMap<>();

    LanesViews(LocalTime startsAt) {
        this.startsAt = startsAt;
    }

    /// @param decisions checks that were decided by then
    LanesView next(Glance glance, List<Decision> decisions) {
        return next(glance, decisions, Optional.empty());
    }

    /// @param selected gets a lane in a large environment, if something has happened to it
    LanesView next(Glance glance, List<Decision> decisions, Optional<Thing> selected) {
        BenchView view = glance.view();
        LaneBook known = book;
        if (known == null || view.full()) {
            known = new LaneBook(view.state());
            view.hiddenSetup().map(HiddenSetup::state).ifPresent(known::startFrom);
            book = known;
            shownCommands = new TreeMap<>();
        }
        known.hear(glance.events());
        return of(glance, known, decisions, selected);
    }

    /// Whether time alone has moved what is seen: the window goes on by steps.
    static boolean moves(LanesView before, Glance later) {
        return before.clock().at() / TimelineWindow.STEP != later.view().now().micros() / TimelineWindow.STEP;
    }

    private LanesView of(Glance glance, LaneBook book, List<Decision> decisions, Optional<Thing> selected) {
        BenchView view = glance.view();
        FabricState state = view.state();
        Forecast forecast = Forecast.of(state, view.pending());
        long now = view.now().micros();
        TimelineWindow window = TimelineWindow.fit(book, forecast, decisions, now);
        long from = window.from();
        SortedMap<String, LaneView> lanes = new TreeMap<>();
        boolean large = EnvironmentSize.isLarge(state);
        Optional<Thing> pinned = selected.filter(_ -> large);
        hosts(state, book, large ? HOSTS_IF_LARGE : HOSTS, pinned)
                .forEach(host -> lanes.put(
                        host.id().name(),
                        lane(
                                (large || lane(book, host).lively() >= 0 ? 0 : UNCHANGED_ORDER)
                                        + host.id().index(),
                                States.belief(host).mark(),
                                lane(book, host),
                                forecast.hosts,
                                host.id().index(),
                                from)));
        for (Volume volume : volumes(state, book, pinned)) {
            Lane lane = book.volumes.get(volume.id().index());
            if (volume.cluster() != null && lane != null) {
                Mark mark = state.cluster(volume.cluster()).up() ? Mark.UP : Mark.DOWN;
                lanes.put(
                        volume.id().name(),
                        lane(
                                (large || lane.lively() < 0 ? 100_000 : 1_000)
                                        + volume.id().index(),
                                mark,
                                lane,
                                Map.of(),
                                0,
                                from));
            }
        }
        for (VmId vm : vms(state, book, from, pinned)) {
            VmLane lane = book.vms.get(vm.index());
            if (lane != null) {
                Mark mark = States.belief(state, state.vm(vm)).mark();
                lanes.put(
                        DisplayNames.of(state).withVmTitles(vm.name()),
                        lane(
                                2_000 + vm.index(),
                                mark,
                                lane.lane.segments(from, view.outages().of(vm.title())),
                                forecast.vms,
                                vm.index()));
            }
        }
        SortedMap<String, MarkView> marks = new TreeMap<>();
        book.marks.forEach((seq, mark) -> {
            if (mark.at() >= from) {
                marks.put(Long.toString(seq), mark);
            }
        });
        CheckMarks.of(decisions).forEach((key, mark) -> {
            if (mark.at() >= from) {
                marks.put(key, mark);
            }
        });
        return new LanesView(
                Moments.clock(view, startsAt),
                from,
                window.to(),
                new TreeMap<>(Map.of("now", new RunView(0, null, lanes, marks, forecast.pending))),
                Failovers.of(glance, book.absences, forecast, startsAt),
                commands(glance));
    }

    /// A fault of the lab is listed without its command, which may be the answer to a question.
    private SortedMap<String, PastCommandView> commands(Glance glance) {
        SortedMap<String, PastCommandView> commands = new TreeMap<>();
        CommandLine.firstOfEachInput(glance.given().values()).reversed().stream()
                .filter(line -> line.task().isEmpty())
                .limit(COMMANDS)
                .forEach(line -> {
                    String number = Integer.toString(line.number());
                    PastCommandView shown = shownCommands.get(number);
                    commands.put(number, shown != null ? shown : command(line));
                });
        shownCommands = commands;
        return commands;
    }

    private static PastCommandView command(CommandLine line) {
        return new PastCommandView(
                line.at().micros(),
                line.byLab() ? "Scripted event of the lab" : line.quoted(),
                !line.byLab() && SimulatorOnly.isUsedIn(line.quoted()));
    }

    private static Lane lane(LaneBook book, Host host) {
        HostLane lane = book.hosts.get(host.id().index());
        return lane == null ? Lane.from(0, SegmentView.Look.UP, null) : lane.lane;
    }

    private static LaneView lane(
            int order, Mark mark, Lane lane, Map<Integer, List<SegmentView>> ghosts, int index, long from) {
        return lane(order, mark, lane.segments(from, DowntimeLog.NONE), ghosts, index);
    }

    private static LaneView lane(
            int order, Mark mark, List<SegmentView> past, Map<Integer, List<SegmentView>> ghosts, int index) {
        List<SegmentView> segments = new ArrayList<>(past);
        segments.addAll(ghosts.getOrDefault(index, List.of()));
        return new LaneView(order, mark, segments);
    }

    /// All of a few; of many the ones to which something has happened.
    private static List<Host> hosts(FabricState state, LaneBook book, int most, Optional<Thing> pinned) {
        return state.hosts().stream()
                .sorted(Comparator.comparing((Host host) ->
                                isNot(pinned, Things.host(host.id().name())))
                        .thenComparingLong(host -> -lane(book, host).lively())
                        .thenComparingInt(host -> host.id().index()))
                .limit(most)
                .toList();
    }

    /// Returns all of a few volumes, and of many the last ones to which something has happened.
    private static List<Volume> volumes(FabricState state, LaneBook book, Optional<Thing> pinned) {
        if (book.volumes.size() <= VOLUMES) {
            return state.volumes();
        }
        return book.volumes.entrySet().stream()
                .filter(entry -> entry.getValue().lively() >= 0)
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().lively()))
                .flatMap(entry ->
                        state.volumes().stream().filter(volume -> volume.id().index() == entry.getKey()))
                .sorted(Comparator.comparing(
                        volume -> isNot(pinned, Things.volume(volume.id().name()))))
                .limit(VOLUMES_OF_MANY)
                .toList();
    }

    private static boolean isNot(Optional<Thing> pinned, Thing thing) {
        return !pinned.equals(Optional.of(thing));
    }

    /// Those to which something has happened lately, or that are not back yet.
    private static List<VmId> vms(FabricState state, LaneBook book, long from, Optional<Thing> pinned) {
        return book.vms.entrySet().stream()
                .filter(entry -> isWorthALane(entry.getValue().lane, from))
                .sorted(Comparator.comparingLong((Map.Entry<Integer, VmLane> entry) ->
                        -entry.getValue().lane.lively()))
                .map(entry -> state.vm(entry.getKey()).id())
                .sorted(Comparator.comparing(vm -> isNot(pinned, Things.vm(vm.name()))))
                .limit(VMS)
                .toList();
    }

    private static boolean isWorthALane(Lane lane, long from) {
        boolean away = lane.look() != SegmentView.Look.RUN && lane.look() != SegmentView.Look.OFF;
        return lane.lively() >= 0 && (away || lane.lively() >= from);
    }
}
