/// Three servers behind HAProxy on one PostgreSQL database, the faults that are injected into them, and the checks of
/// what they have stored. Start at [Cluster].
@NullMarked
package io.faultline.bench.cluster;

import org.jspecify.annotations.NullMarked;
