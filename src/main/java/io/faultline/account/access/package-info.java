/// Authorization: the role annotations of service methods, access to a learner's work, and the guest limit.
@NullMarked
@NamedInterface("access")
package io.faultline.account.access;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
