package io.faultline.planning.workshop;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForAnyone;
import io.faultline.account.person.Person;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.ReportJson;
import io.faultline.planning.workshop.Workshop.Participant;
import io.faultline.planning.workshop.WorkshopRepository.Header;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;

/// Reads workshops for their facilitator and participants. To everyone else, instructors included, they do not
/// exist.
@Service
public class Workshops {

    private final WorkshopStore store;
    private final CurrentPerson current;

    Workshops(WorkshopStore store, CurrentPerson current) {
        this.store = store;
        this.current = current;
    }

    @ForAnyone
    public List<Workshop.Summary> list(BrowserToken browser) {
        store.requireAdvisor();
        return store.workshops().list(current.get().map(Person::id), browser.hash());
    }

    /// Returns the workshop, without other people's positions until they are revealed. They are hidden from the
    /// facilitator too, whose screen is often on the projector.
    @ForAnyone
    public Optional<Workshop> find(WorkshopId id, BrowserToken browser) {
        return accessible(id, browser)
                .map(header -> new Workshop(
                        id,
                        header.title(),
                        facilitates(header),
                        header.revision(),
                        header.invitation().filter(_ -> facilitates(header)),
                        header.revealed(),
                        participants(header, browser),
                        header.failure(),
                        header.selection(),
                        store.workshops().actions(id),
                        store.workshops().decisions(id)));
    }

    /// Returns the inventory and the scenario of a workshop.
    ///
    /// @throws org.springframework.security.access.AccessDeniedException if the caller has no access
    @ForAnyone
    public WorkshopInputs inputs(WorkshopId id, BrowserToken browser) {
        return store.inputs(accessible(id, browser).orElseThrow(WorkshopStore::noAccess));
    }

    /// Returns the record of a decision as it was frozen.
    @ForAnyone
    public Optional<Report> report(WorkshopId id, int version, BrowserToken browser) {
        return accessible(id, browser)
                .flatMap(_ -> store.workshops().report(id, version))
                .map(StoredText::unpack)
                .map(ReportJson::read);
    }

    /// Returns what the facilitator entered for a frozen record.
    @ForAnyone
    public Optional<DecisionNotes> notes(WorkshopId id, int version, BrowserToken browser) {
        return accessible(id, browser)
                .flatMap(_ -> store.workshops().report(id, version))
                .map(StoredText::unpack)
                .map(ReportJson::readNotes);
    }

    private List<Participant> participants(Header workshop, BrowserToken browser) {
        List<Participant> all = store.participants().list(workshop.id(), browser);
        // A new round may have begun since the header was read, and its positions are hidden.
        boolean revealed = workshop.revealed()
                && store.workshops()
                        .find(workshop.id())
                        .filter(Header::revealed)
                        .isPresent();
        return all.stream()
                .map(one -> revealed || one.own() ? one : withoutPosition(one))
                .toList();
    }

    private Optional<Header> accessible(WorkshopId id, BrowserToken browser) {
        store.requireAdvisor();
        return store.workshops()
                .find(id)
                .filter(header -> facilitates(header)
                        || store.participants().list(id, browser).stream().anyMatch(Participant::own));
    }

    private boolean facilitates(Header workshop) {
        return current.get().map(Person::id).equals(Optional.of(workshop.owner()));
    }

    private static Participant withoutPosition(Participant one) {
        return new Participant(one.id(), one.name(), false, one.hasAccess(), one.hasPosition(), Optional.empty());
    }
}
