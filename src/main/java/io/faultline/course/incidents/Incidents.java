package io.faultline.course.incidents;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForAnyone;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.access.Oversight;
import io.faultline.account.person.Person;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.IncidentLevel;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.lab.incident.IncidentTopic;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;

/// Starts practice incidents, and reports progress. The caller never supplies a seed.
@Service
public class Incidents {
    /// The series of somebody who has not chosen a topic or level.
    public static final IncidentSeries DEFAULT_SERIES = new IncidentSeries(IncidentTopic.ALL, IncidentLevel.STANDARD);

    private final IncidentRepository repository;
    private final IncidentResults results;
    private final IncidentSeeds seeds;
    private final Labs labs;
    private final Workbench workbench;
    private final Oversight oversight;
    private final CurrentPerson current;

    Incidents(
            IncidentRepository repository,
            IncidentResults results,
            IncidentSeeds seeds,
            Labs labs,
            Workbench workbench,
            Oversight oversight,
            CurrentPerson current) {
        this.repository = repository;
        this.results = results;
        this.seeds = seeds;
        this.labs = labs;
        this.workbench = workbench;
        this.oversight = oversight;
        this.current = current;
    }

    /// Returns the caller's open practice incident of a series, or starts the next one in Challenge mode.
    ///
    /// @throws RestrictedException while an exam or assignment closes incidents
    @ForSignedIn
    public AttemptId start(String seriesId) {
        var task = new Task.OfLab(IncidentSeries.ofId(seriesId)
                .orElseThrow(() -> new IllegalArgumentException("'" + seriesId + "' is not an incident series."))
                .id());
        RestrictedException.throwIf(workbench.restrictions().ofPractice(task));
        List<StoredIncident> stored = mine();
        List<IncidentRecord> history = results.forOwner(stored);
        return history.stream()
                .filter(one ->
                        one.series().id().equals(seriesId) && !one.assigned() && one.status() == IncidentStatus.OPEN)
                .map(IncidentRecord::attempt)
                .findFirst()
                .orElseGet(() -> {
                    Lab series = labs.lab(seriesId);
                    long seed = seeds.forPractice(series, stored, IncidentProgress.solvedCauseIds(history));
                    return workbench.open(task, new Terms(Mode.CHALLENGE, seed, series.hash()));
                });
    }

    /// Returns the caller's progress. A visitor who is not signed in has solved nothing.
    @ForAnyone
    public IncidentProgress progress() {
        return IncidentProgress.of(
                labs.incidentCauses(),
                results.forOwner(mine()),
                workbench.restrictions().ofPractice(new Task.OfLab(DEFAULT_SERIES.id())));
    }

    /// Returns an incident of the caller, or of a learner whom they teach; empty for any other attempt.
    @ForSignedIn
    public Optional<IncidentRecord> find(AttemptId id) {
        Person caller = current.require();
        return repository.findByIds(List.of(id)).stream()
                .findFirst()
                .flatMap(stored -> stored.owner().equals(caller.id())
                        ? progress().history().stream()
                                .filter(one -> one.attempt().equals(id))
                                .findFirst()
                        : Optional.ofNullable(
                                results.findForStaff(List.of(id), owner -> oversight.mayLookAt(caller, owner))
                                        .get(id)));
    }

    private List<StoredIncident> mine() {
        return repository.findByOwners(current.get().map(Person::id).stream().toList());
    }
}
