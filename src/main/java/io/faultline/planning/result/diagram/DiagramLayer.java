package io.faultline.planning.result.diagram;

/// The VMs, hosts or storage of a site, in the words of the record.
///
/// @param hosts the number of hosts in the layer; 0 for VMs and storage
public record DiagramLayer(String label, String detail, int hosts) {}
