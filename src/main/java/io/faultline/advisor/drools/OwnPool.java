package io.faultline.advisor.drools;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Means;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Told;
import io.faultline.fabric.WindowsVersion;

/// Whether the hosts have what Storage Spaces Direct asks for: its version and edition, two servers, drives and
/// a network (`04_s2d/servers`, `04_s2d/edition`, `04_s2d/network`). More than one pool takes are several clusters.
public record OwnPool(Told possible) implements Fact {

    static OwnPool of(Holdings have, ProductLimits limits) {
        WindowsVersion minimumVersion = limits.get(ProductLimit.S2D_MINIMUM_VERSION);
        int minimumNodes = limits.get(ProductLimit.S2D_MINIMUM_NODES);
        long minimumNetwork = limits.get(ProductLimit.S2D_MINIMUM_NETWORK);
        Means means = have.means();
        return new OwnPool(near(have.localDrives(), Piece.DRIVES, means)
                .and(near(have.datacenterEdition(), Piece.DATACENTER, means))
                .and(near(have.windows().holds(version -> version.isAtLeast(minimumVersion)), Piece.WINDOWS, means))
                .and(near(have.nodes().holds(count -> count >= minimumNodes), Piece.HOSTS, means))
                .and(near(have.storageNetwork().holds(speed -> speed >= minimumNetwork), Piece.NETWORK, means)));
    }

    /// What is missing and may be bought is not there, and not impossible.
    private static Told near(Told there, Piece piece, Means means) {
        return there == Told.NO && means.mayBuy(piece) ? Told.UNKNOWN : there;
    }

    @Override
    public String words() {
        return "All that Storage Spaces Direct needs: " + possible.words();
    }
}
