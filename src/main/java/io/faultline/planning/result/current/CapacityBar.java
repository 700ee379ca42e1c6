package io.faultline.planning.result.current;

import java.util.OptionalDouble;

/// The demand on one resource, compared with its capacity.
///
/// @param load demand divided by capacity; empty if either is unknown
/// @param exceeded whether the capacity is too small; thin provisioning does not count
public record CapacityBar(String resource, String detail, String balance, OptionalDouble load, boolean exceeded) {}
