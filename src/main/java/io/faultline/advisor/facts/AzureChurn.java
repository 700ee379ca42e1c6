package io.faultline.advisor.facts;

/// The write rate of the busiest VM of a workload, or the average without an inventory.
///
/// Present for each workload that replicates to Azure.
public record AzureChurn(
        @Figure("Writes per VM") long vmBytesPerSecond,
        @Figure("VM count and writes specified") boolean certain,
        @Figure("Limit at this frequency") long limitBytesPerSecond)
        implements DesignFact {}
