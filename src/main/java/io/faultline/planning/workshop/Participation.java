package io.faultline.planning.workshop;

import io.faultline.account.access.ForAnyone;
import io.faultline.planning.workshop.Workshop.Participant;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;

/// What participants do: join by an invitation, and take a position. A position is found by the caller's own token,
/// so there is no way to address someone else's.
@Service
public class Participation {

    public static final int MAX_PARTICIPANTS = 200;
    public static final int LONGEST_NAME = 60;
    public static final int LONGEST_REASON = 2_000;

    private final WorkshopStore store;

    public record Invitation(WorkshopId workshop, String title) {}

    Participation(WorkshopStore store) {
        this.store = store;
    }

    @ForAnyone
    public Optional<Invitation> findInvitation(String secret) {
        store.requireAdvisor();
        return Optional.of(secret)
                .filter(text -> text.matches("[A-Za-z0-9_-]{1,64}"))
                .flatMap(store.workshops()::findByInvitation)
                .map(header -> new Invitation(header.id(), header.title()));
    }

    /// Adds the browser as a participant, unless it is one already.
    ///
    /// @throws WorkshopRefusedException if the invitation is no longer valid, or the name is empty or taken
    @ForAnyone
    public WorkshopId join(String secret, String name, BrowserToken browser) {
        if (browser.equals(BrowserToken.NONE)) {
            throw new IllegalArgumentException("A participant needs a token.");
        }
        String clean = WorkshopRefusedException.requireText(
                Normalizer.normalize(name, Normalizer.Form.NFC).replaceAll("[\\s\\p{Z}]+", " "),
                "your name",
                LONGEST_NAME);
        WorkshopId id =
                findInvitation(secret).orElseThrow(Participation::expired).workshop();
        store.change(id, workshop -> {
            if (!workshop.invitation().equals(Optional.of(secret))) {
                throw expired();
            }
            List<Participant> others = store.participants().list(id, browser);
            if (others.stream().anyMatch(Participant::own)) {
                return;
            }
            if (others.stream()
                    .anyMatch(other -> other.hasAccess() && other.name().equalsIgnoreCase(clean))) {
                throw new WorkshopRefusedException("Someone named " + clean + " has already joined. Add something to "
                        + "your name, or ask the facilitator to remove the earlier entry.");
            }
            if (others.size() >= MAX_PARTICIPANTS) {
                throw new WorkshopRefusedException(
                        "The workshop has reached its limit of " + MAX_PARTICIPANTS + " participants.");
            }
            store.participants().add(id, clean, browser);
        });
        return id;
    }

    /// Saves or replaces the caller's position.
    ///
    /// @param revision the one whose designs the participant saw
    /// @param designKey empty if the position names no design
    @ForAnyone
    public void takePosition(
            WorkshopId id, BrowserToken browser, int revision, String design, String designKey, String reason) {
        var position = new Workshop.Position(
                WorkshopRefusedException.requireText(design, "a design", 1_000),
                designKey.isEmpty() ? "" : WorkshopRefusedException.requireText(designKey, "a design", 1_000),
                WorkshopRefusedException.requireText(reason, "your reason", LONGEST_REASON),
                revision);
        store.change(id, _ -> {
            if (!store.participants().savePosition(id, browser, position)) {
                throw WorkshopStore.noAccess();
            }
        });
    }

    private static WorkshopRefusedException expired() {
        return new WorkshopRefusedException("This invitation is no longer valid. Ask the facilitator for a new link.");
    }
}
