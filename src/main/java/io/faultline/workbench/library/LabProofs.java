package io.faultline.workbench.library;

import io.faultline.lab.Lab;
import io.faultline.lab.reader.IncidentLibrary;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Finding;
import io.faultline.rehearsal.LabLint;
import io.faultline.rehearsal.incident.CourseLint;
import io.faultline.rehearsal.incident.IncidentLint;
import io.faultline.source.Problem;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Proves labs in the background. A lab that passes is offered in the place of the revision before; one that
/// does not pass leaves the last good revision on offer, and says so.
public final class LabProofs {
    private static final Logger LOG = LoggerFactory.getLogger(LabProofs.class);

    private final Labs labs;
    private final Executor worker;
    private final InstantSource clock;
    private final Map<String, Proved> proved = new ConcurrentHashMap<>();

    private record Proved(LabProof.Phase phase, List<Finding> findings, Optional<Instant> at) {
        static final Proved NOT_YET = new Proved(LabProof.Phase.UNCHECKED, List.of(), Optional.empty());

        Proved checking() {
            return new Proved(LabProof.Phase.CHECKING, findings, at);
        }
    }

    public LabProofs(Labs labs, Executor worker, InstantSource clock) {
        this.labs = labs;
        this.worker = worker;
        this.clock = clock;
    }

    /// In the order of the catalogue.
    public List<LabProof> all() {
        boolean hasIncidents = !labs.incidentSeries().isEmpty()
                || !proved.getOrDefault(IncidentLibrary.FOLDER, Proved.NOT_YET)
                        .findings()
                        .isEmpty();
        return Stream.of(
                        labs.library().ids().stream(),
                        Stream.of(IncidentLibrary.FOLDER).filter(_ -> hasIncidents),
                        Stream.of(LabLibrary.COURSE).filter(labs.library()::namesCourse))
                .flatMap(ids -> ids)
                .distinct()
                .map(this::proof)
                .toList();
    }

    /// Returns whether a changed lab is offered once it has passed. It is not on servers that share a
    /// database.
    public boolean reloadsLabs() {
        return !labs.isFixed();
    }

    /// Proves a lab again; [#all] tells when it is done.
    public void check(String id) {
        proved.merge(id, Proved.NOT_YET.checking(), (before, now) -> before.checking());
        worker.execute(() -> proved.put(id, proveOrFail(id)));
    }

    private Proved proveOrFail(String id) {
        try {
            return prove(id);
        } catch (RuntimeException | Error fault) {
            LOG.error("The lab {} could not be checked", id, fault);
            Problem problem = Problem.at(id, 0, "", "The check stopped with an internal error: " + fault)
                    .maybe("See the server log for details.");
            return new Proved(LabProof.Phase.BAD, List.of(new Finding("L001", problem)), Optional.of(clock.instant()));
        }
    }

    private Proved prove(String id) {
        LabLibrary library = labs.library().withCurrentIncidents();
        if (library.namesCourse(id)) {
            CourseLint.Report report = CourseLint.check(library);
            List<Finding> found = Stream.concat(report.findings().stream(), report.warnings().stream())
                    .toList();
            return new Proved(
                    found.stream().allMatch(Finding::isWarning) ? LabProof.Phase.SOUND : LabProof.Phase.BAD,
                    found,
                    Optional.of(clock.instant()));
        }
        boolean incidents = library.namesIncidents(id);
        List<Finding> findings =
                incidents ? IncidentLint.check(library, IncidentLint.Depth.STANDARD) : LabLint.check(library, id);
        if (findings.stream().allMatch(Finding::isWarning)) {
            if (incidents) {
                labs.offerIncidents(library.incidents());
            } else {
                labs.offer(library.lab(id));
            }
            return new Proved(LabProof.Phase.SOUND, findings, Optional.of(clock.instant()));
        }
        LOG.warn(
                "The lab {} failed validation ({} findings); the last valid revision stays available",
                id,
                findings.size());
        return new Proved(LabProof.Phase.BAD, findings, Optional.of(clock.instant()));
    }

    private LabProof proof(String id) {
        Proved known = proved.getOrDefault(id, Proved.NOT_YET);
        if (labs.library().namesCourse(id)) {
            return new LabProof(id, known.phase(), LabProof.UNVERSIONED, known.findings(), known.at());
        }
        Optional<Lab> current = labs.library().namesIncidents(id)
                ? labs.incidentSeries().stream().findFirst()
                : labs.readable(id);
        int offered = current.map(lab -> lab.revision()).orElse(0);
        return new LabProof(id, known.phase(), offered, known.findings(), known.at());
    }
}
