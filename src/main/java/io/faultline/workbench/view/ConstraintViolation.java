package io.faultline.workbench.view;

import io.faultline.kernel.SimTime;
import java.util.Optional;

/// A constraint of the lab that was violated.
///
/// @param rule the wording of the constraint
/// @param penalty the points that it costs; 0 if it voids the attempt instead
public record ConstraintViolation(String guard, String rule, String observed, Optional<SimTime> at, int penalty) {}
