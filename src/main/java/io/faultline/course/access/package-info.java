/// What every service of a class needs: who may do what ([io.faultline.course.access.Teaching]), who is enrolled,
/// the audit log and the actions that can be undone. These classes are not services: they trust their callers.
@NullMarked
@NamedInterface("access")
package io.faultline.course.access;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
