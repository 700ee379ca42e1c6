package io.faultline.ui.fabric.view;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the map says about a volume of a storage pool, in addition to its [VolumeView].
///
/// @param resiliency such as "Three-way mirror"
/// @param status such as "Online, with 2 of 3 complete copies"
/// @param tolerance what further server failures would do; none while it is offline, or while a question asks that
@NullMarked
public record PoolVolumeView(
        String pool,
        String resiliency,
        StateView status,
        @Nullable String tolerance) {}
