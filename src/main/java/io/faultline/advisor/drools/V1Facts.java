package io.faultline.advisor.drools;

import io.faultline.advisor.Claim;
import io.faultline.advisor.Claim.Part;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Range;
import io.faultline.advisor.Technology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Translates current facts into those that rules of [FactModel#V1] were written for. Fact types that were added later
/// pass through, because such a rule does not match them.
final class V1Facts {

    private static final Set<Given.Condition> CONDITIONS = EnumSet.of(
            Given.Condition.DATACENTER_EDITION,
            Given.Condition.COMPATIBILITY_MODE,
            Given.Condition.ONE_CLUSTER,
            Given.Condition.RDMA,
            Given.Condition.OWN_MIGRATION_NETWORK,
            Given.Condition.GUEST_CLUSTERS,
            Given.Condition.SPARE_MEMORY,
            Given.Condition.MACHINES_APART,
            Given.Condition.SHARED_STORAGE,
            Given.Condition.LOCAL_DRIVES,
            Given.Condition.REFS,
            Given.Condition.SECOND_VOLUME,
            Given.Condition.WITNESS,
            Given.Condition.WITNESS_APART,
            Given.Condition.SECOND_SITE,
            Given.Condition.STRETCHED,
            Given.Condition.AZURE);

    private final Collection<? extends Fact> facts;
    private final ProductLimits limits;

    private V1Facts(Collection<? extends Fact> facts, ProductLimits limits) {
        this.facts = facts;
        this.limits = limits;
    }

    static List<Fact> translate(Collection<? extends Fact> facts, ProductLimits limits) {
        V1Facts translator = new V1Facts(facts, limits);
        return facts.stream().filter(V1Facts::exists).map(translator::convert).toList();
    }

    private static boolean exists(Fact fact) {
        return switch (fact) {
            case Wanted wanted -> FactModel.V1.knows(wanted.need());
            case Asked asked -> FactModel.V1.knows(asked.need());
            case Given given -> CONDITIONS.contains(given.condition());
            case Link link -> link.kind() == Link.Kind.BETWEEN_SITES || link.kind() == Link.Kind.STORAGE;
            case Offer offer ->
                offer.founding()
                        && FactModel.V1.knows(offer.need())
                        && !(offer.technology() == Technology.FAILOVER_CLUSTERING
                                && offer.need() == Need.SITE_DISASTER);
            default -> true;
        };
    }

    private Fact convert(Fact fact) {
        return switch (fact) {
            case Offer offer -> new Offer(offer.technology(), offer.need(), claim(offer), Optional.empty());
            // The node limit of Storage Spaces Direct did not restrict the votes.
            case Votes votes ->
                new Votes(
                        votes.nodes(),
                        limits.get(ProductLimit.CLUSTER_NODES),
                        votes.witness(),
                        votes.total(),
                        votes.needed(),
                        votes.atOnce(),
                        votes.withLuck(),
                        votes.inTurn());
            default -> fact;
        };
    }

    /// Assumed times are not shortened to fit an RTO, a VM starts in Azure as fast as anywhere else, and Windows Server
    /// 2012 loses exactly one cycle.
    private Claim claim(Offer offer) {
        Claim claim = offer.claim();
        if (claim.parts().isEmpty()) {
            return claim;
        }
        Range rpo = offer.fixedFrequency()
                ? Range.of(claim.rpo().least(), claim.rpo().least())
                : claim.rpo();
        List<Part> parts = new ArrayList<>(claim.parts());
        parts.set(parts.size() - 1, part(Span.Kind.BOOT, Offers.BOOT).orElse(parts.getLast()));
        if (offer.byHand()) {
            parts.set(0, part(Span.Kind.DECISION, Offers.DECIDE).orElse(parts.getFirst()));
        }
        Duration added = length(parts).minus(length(claim.parts()));
        Range rto =
                new Range(claim.rto().least().plus(added), claim.rto().most().map(added::plus));
        return new Claim(rpo, rto, parts);
    }

    private Optional<Part> part(Span.Kind kind, String name) {
        for (Fact fact : facts) {
            if (fact instanceof Span span && span.kind() == kind) {
                return Optional.of(new Part(name, Duration.ofSeconds(span.seconds()), span.assumed()));
            }
        }
        return Optional.empty();
    }

    private static Duration length(List<Part> parts) {
        return parts.stream().map(Part::length).reduce(Duration.ZERO, Duration::plus);
    }
}
