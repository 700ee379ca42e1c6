package io.faultline.kernel;

import java.util.ArrayList;
import java.util.List;

/// A link or disk of a [FlowNetwork] with the flows that use it. All other fields are working values of
/// [FlowNetwork#settle] and [FairShares]; rates are in bytes per second.
final class SharedLink {
    final long id;
    final List<ActiveFlow> users = new ArrayList<>();

    long visit;
    double capacity;
    double free;
    double carried;
    /// Users whose rate still grows.
    int growing;
    /// How much of the link these users take when the fill level rises by 1.
    double growth;

    SharedLink(long id) {
        this.id = id;
    }
}
