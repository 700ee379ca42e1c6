/// How servers that share one PostgreSQL database work together: locks for jobs, and notifications of changes. The
/// database is their only coordinator. On H2 there is one server, and both do nothing. Each server runs its
/// background jobs on one [io.faultline.coordination.JobScheduler].
@NullMarked
@ApplicationModule(allowedDependencies = {})
package io.faultline.coordination;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
