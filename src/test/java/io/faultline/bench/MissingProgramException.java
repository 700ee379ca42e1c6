package io.faultline.bench;

import io.faultline.testing.PostgresServer;
import java.nio.file.Path;

/// A benchmark cannot run, because a program that it starts is not installed or not built.
final class MissingProgramException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MissingProgramException(String message) {
        super(message);
    }

    static void requirePostgres() {
        if (!PostgresServer.isInstalled()) {
            throw new MissingProgramException(
                    "This benchmark needs PostgreSQL 14 or newer. Install it (on Debian: apt-get install postgresql).");
        }
    }

    static Path requireHaproxy() {
        String program = System.getProperty("faultline.haproxy");
        if (program == null) {
            throw new MissingProgramException("This benchmark needs HAProxy 2.6 or newer, which does not run on"
                    + " Windows. Install it (on Debian: apt-get install haproxy).");
        }
        return Path.of(program);
    }
}
