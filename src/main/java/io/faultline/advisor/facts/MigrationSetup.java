package io.faultline.advisor.facts;

import io.faultline.advisor.figure.Figure;

/// The settings that live migration uses.
///
/// Present with live migration.
public record MigrationSetup(
        @Figure(value = "Authentication", optional = true) String authentication,
        @Figure("SMB performance option") boolean smb,
        @Figure("ReFS volumes") boolean refs,
        @Figure("Dedicated migration network") boolean dedicatedNetwork)
        implements DesignFact {}
