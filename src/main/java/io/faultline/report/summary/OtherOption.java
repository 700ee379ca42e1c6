package io.faultline.report.summary;

import io.faultline.advisor.architecture.StandardArchitecture;

/// An architecture that was considered and has no design, with the reason.
public record OtherOption(StandardArchitecture type, String name, String reason) {}
