package io.faultline.advisor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The technologies that together answer what was asked, with what is there: for each need the one that fits it best.
/// Another one that would meet a need as well is `spare`.
///
/// @param carried who carries each need that is met
/// @param unmet   needs that nothing here meets
/// @param missing for each of those that something could open, the cheapest way
public record Design(
        List<Option> core, List<Option> spare, Map<Need, Cell> carried, List<Need> unmet, List<Missing> missing) {

    public Design {
        core = List.copyOf(core);
        spare = List.copyOf(spare);
        carried = Collections.unmodifiableMap(carried);
        unmet = List.copyOf(unmet);
        missing = List.copyOf(missing);
    }

    static Design of(List<Need> wanted, List<Option> options) {
        Map<Need, Technology> carriers = new EnumMap<>(Need.class);
        for (Need need : wanted) {
            options.stream()
                    .filter(option -> option.meets(need))
                    .min(Comparator.<Option, Option.Fit>comparing(option -> atLeastLikely(option.fitTo(need)))
                            .thenComparing(option -> option.dearest(need))
                            .thenComparing(Option::technology))
                    .ifPresent(best -> carriers.put(need, best.technology()));
        }
        return ofCarriers(wanted, options, carriers, Set.of());
    }

    /// @param carriers the technology for each need that is covered
    /// @param others   further technologies that are part of the design
    static Design ofCarriers(
            List<Need> wanted, List<Option> options, Map<Need, Technology> carriers, Set<Technology> others) {
        Map<Need, Cell> carried = new EnumMap<>(Need.class);
        List<Option> core = new ArrayList<>();
        List<Option> spare = new ArrayList<>();
        for (Option option : options) {
            carriers.forEach((need, technology) -> {
                if (technology == option.technology()) {
                    carried.put(need, Cell.of(option, need));
                }
            });
            if (carriers.containsValue(option.technology()) || others.contains(option.technology())) {
                core.add(option);
            } else if (option.technology().isFounding()
                    && carriers.keySet().stream().anyMatch(option::meets)) {
                spare.add(option);
            }
        }
        List<Need> unmet =
                wanted.stream().filter(need -> !carried.containsKey(need)).toList();
        List<Missing> missing = unmet.stream()
                .flatMap(need -> options.stream()
                        .filter(option -> option.technology().isFounding())
                        .flatMap(option -> Missing.of(option, need).stream())
                        .min(Missing.CHEAPEST)
                        .stream())
                .toList();
        return new Design(core, spare, carried, unmet, missing);
    }

    /// Of one that meets a need, what is lacking costs nothing.
    private static Option.Fit atLeastLikely(Option.Fit fit) {
        return fit == Option.Fit.LACKING ? Option.Fit.LIKELY : fit;
    }

    public boolean has(Technology technology) {
        return core.stream().anyMatch(option -> option.technology() == technology);
    }

    public List<Line> because() {
        return core.stream().flatMap(option -> option.because().stream()).toList();
    }

    /// Only what this design pays for: a cost of Replica as a stand-in for the cluster is none where there is a
    /// cluster.
    public List<Line> despite() {
        return core.stream()
                .flatMap(option -> option.despite().stream())
                .filter(line -> line.need()
                        .map(need -> carriesIt(need, line.technology()))
                        .orElse(true))
                .toList();
    }

    /// What each part needs for what it carries here.
    public List<Prerequisite> prerequisites() {
        return core.stream()
                .flatMap(option -> option.prerequisites().stream()
                        .filter(one -> carried.keySet().stream()
                                .anyMatch(need -> one.concerns(need) && carriesIt(need, option.technology()))))
                .toList();
    }

    /// The claims of whoever carries a need.
    public List<Promise> promises() {
        return carried.values().stream()
                .flatMap(cell -> cell.promise().stream())
                .toList();
    }

    /// Without what another part covers.
    public List<Line> doesNotProtect() {
        return core.stream()
                .flatMap(option -> option.doesNotProtect().stream())
                .filter(line -> line.need().filter(carried::containsKey).isEmpty())
                .toList();
    }

    private boolean carriesIt(Need need, Technology technology) {
        Cell cell = carried.get(need);
        return cell != null && cell.option().technology() == technology;
    }
}
