package io.faultline.lab.incident;

import java.util.List;
import java.util.Optional;

/// What makes a lab an incident series, or an incident that was drawn from one.
///
/// @param catalog empty if withheld
/// @param ticket empty for a series
/// @param draw empty for a series, and if withheld
public record Incident(
        IncidentSeries series,
        Optional<IncidentCatalog> catalog,
        Optional<Ticket> ticket,
        Optional<IncidentDraw> draw,
        boolean hasMenus) {
    public Incident(
            IncidentSeries series,
            Optional<IncidentCatalog> catalog,
            Optional<Ticket> ticket,
            Optional<IncidentDraw> draw) {
        this(
                series,
                catalog,
                ticket,
                draw,
                catalog.filter(IncidentCatalog::hasMenus).isPresent());
    }

    /// Returns a copy with only the series and the ticket.
    public Incident withheld() {
        return new Incident(series, Optional.empty(), ticket, Optional.empty(), hasMenus);
    }

    /// Returns the causes that the series can draw.
    public List<CauseSummary> causes() {
        return catalog.stream()
                .flatMap(all -> all.causesOf(series).stream())
                .map(IncidentCause::summary)
                .toList();
    }

    /// Returns the IDs of the causes that a seed draws, without simulating anything.
    public List<String> causeIds(long seed) {
        return keyOf(seed).causeIds();
    }

    /// Returns what a seed draws, without simulating anything. The catalog must not be withheld.
    public IncidentDraw.Key keyOf(long seed) {
        return catalog.orElseThrow().draw(series, seed).key();
    }

    public List<RootCause> rootCauses() {
        return draw.map(IncidentDraw::rootCauses).orElse(List.of());
    }

    /// Returns the commands that resolve the ticket.
    public List<String> solution() {
        return IncidentDraw.commands(draw.map(IncidentDraw::solution).orElse(List.of()));
    }
}
