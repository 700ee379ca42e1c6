package io.faultline.processor;

import io.faultline.fabric.CpuVendor;

/// The vendor and generation that [ProcessorNames#identify] recognized in a processor name.
///
/// @param generation one of [CpuCompatibility#generations], or `""` when only the vendor is recognized
public record ProcessorModel(CpuVendor vendor, String generation) {}
