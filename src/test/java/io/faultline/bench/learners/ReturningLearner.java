package io.faultline.bench.learners;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/// A learner who changes a VM's notes, and looks for the change after the server has restarted at the same address.
public final class ReturningLearner {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Browser browser;
    private LabPage page;

    /// Joins the class and opens a lab.
    public ReturningLearner(URI server, String classCode) throws IOException, InterruptedException {
        browser = Learner.joinClass(server, classCode, "Learner 1");
        page = new LabPage(browser, "", "lab=patch-a-host-without-downtime");
    }

    /// Enters the command, and returns whether it was acknowledged.
    public boolean setNotes(String notes) throws IOException, InterruptedException {
        return printsNothing("Set-VM -Name WEB01 -Notes '" + notes + "'");
    }

    /// Asks the console whether the VM has these notes.
    public boolean hasNotes(String notes) throws IOException, InterruptedException {
        return printsNothing("Get-VM -Name WEB01 | Where-Object Notes -ne '" + notes + "'");
    }

    /// Opens the same attempt with the browser's cookies.
    public void reload() throws IOException, InterruptedException {
        page.close();
        page = new LabPage(browser, page.route(), "");
    }

    private boolean printsNothing(String line) throws IOException, InterruptedException {
        return page.enter(line, TIMEOUT).isAcknowledged();
    }
}
