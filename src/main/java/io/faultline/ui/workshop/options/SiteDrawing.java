package io.faultline.ui.workshop.options;

import io.faultline.planning.result.diagram.DesignDiagram.Hosts;
import io.faultline.planning.result.diagram.DiagramState.Vms;
import io.faultline.planning.result.diagram.FailedPart;
import java.util.Locale;

/// Draws the sites of an [ArchitectureDiagram] as SVG. The markup never contains user text.
final class SiteDrawing {

    /// With more hosts, an ellipsis takes the last place.
    static final int MOST_HOSTS = 6;

    private static final int WIDTH = 126;
    private static final int GAP = 4;

    private SiteDrawing() {}

    /// Returns a site with its hosts and storage.
    ///
    /// @param vms what the VMs do on the hosts that have not failed
    static String site(Hosts hosts, FailedPart failed, Vms vms) {
        boolean array = hosts.hasArray();
        int places = Math.clamp(hosts.count(), 1, MOST_HOSTS);
        int step = Math.min(28, (WIDTH - 2 * GAP) / places);
        int left = (WIDTH - places * step + GAP) / 2;
        var shapes = new StringBuilder(box("site", 1, 5, WIDTH - 2, 60));
        for (int place = 0; place < places; place++) {
            int x = left + place * step;
            int middle = x + (step - GAP) / 2;
            if (hosts.count() > places && place == places - 1) {
                shapes.append(path("more", middle, "m-5 0h.1m5 0h.1m5 0h.1"));
                continue;
            }
            boolean down = failed == FailedPart.SITE || (failed == FailedPart.HOST && place == 0);
            boolean diskDown = failed == FailedPart.STORAGE && (array || place == 0);
            shapes.append(box(down ? "host is-failed" : "host", x, 14, step - GAP, 31));
            shapes.append(vm(middle, down || (diskDown && !array && !hosts.hasPool()) ? Vms.STOPPED : vms));
            if (!array) {
                shapes.append(box(down || diskDown ? "disk is-failed" : "disk", x, 50, step - GAP, 8));
            }
        }
        if (array) {
            boolean down = failed == FailedPart.SITE || failed == FailedPart.STORAGE;
            shapes.append(box(down ? "disk is-failed" : "disk", left, 50, places * step - GAP, 8));
        }
        return svg(
                failed == FailedPart.SITE
                        ? "<g class='shape-left'>" + shapes + "</g><g class='shape-right'>" + shapes
                                + "</g><path class='shape-fault' d='M73 0L53 72'/>"
                        : shapes.toString());
    }

    static String cloud(Vms vms) {
        return svg("<path class='shape-host' d='M24 65a20 20 0 0 1 0-40a30 28 0 0 1 52-8a21 20 0 0 1 30 10"
                + "a19 19 0 0 1-2 38z'/><g transform='translate(0 13)'>"
                + vm(40, vms) + vm(63, vms) + vm(86, vms) + "</g>");
    }

    static String backup() {
        return svg(box("site", 1, 5, WIDTH - 2, 60)
                + box("disk", 38, 17, 50, 9)
                + box("disk", 38, 31, 50, 9)
                + box("disk", 38, 45, 50, 9));
    }

    private static String vm(int middle, Vms vms) {
        return switch (vms) {
            case RUNNING -> path("running", middle, "m-4 -5l9 5l-9 5z");
            case STOPPED -> path("stopped", middle, "m-4 -4l8 8m0 -8l-8 8");
            case IDLE -> box("host", middle - 4, 26, 8, 8);
        };
    }

    private static String path(String shape, int middle, String steps) {
        return "<path class='shape-" + shape + "' d='M" + middle + " 30" + steps + "'/>";
    }

    private static String box(String shape, int x, int y, int width, int height) {
        return String.format(
                Locale.ROOT,
                "<rect class='shape-%s' x='%d' y='%d' width='%d' height='%d' rx='2'/>",
                shape,
                x,
                y,
                width,
                height);
    }

    private static String svg(String shapes) {
        return "<svg viewBox='0 0 " + WIDTH + " 72'>" + shapes + "</svg>";
    }
}
