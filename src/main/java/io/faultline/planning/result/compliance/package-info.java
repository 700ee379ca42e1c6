/// Whether a cluster or a design keeps each limit of a policy.
@NullMarked
@NamedInterface("compliance")
package io.faultline.planning.result.compliance;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
