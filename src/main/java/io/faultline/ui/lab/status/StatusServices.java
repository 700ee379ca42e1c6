package io.faultline.ui.lab.status;

import io.faultline.planning.workshop.SandboxAdvice;
import io.faultline.planning.workshop.SandboxDesigns;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Advisors;

/// What a [ResiliencePanel] needs of the server.
public record StatusServices(Advisors advisors, Workbench workbench, SandboxAdvice advice, SandboxDesigns designs) {}
