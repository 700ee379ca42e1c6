package io.faultline.advisor.drools;

/// How many hourly recovery points are to be kept of each VM, besides the newest.
///
/// @param maximum how many Hyper-V Replica keeps on the Windows Server version of the scenario
public record WantedPoints(int count, int maximum) implements Fact {

    @Override
    public String words() {
        return "Hourly recovery points to keep: " + count;
    }
}
