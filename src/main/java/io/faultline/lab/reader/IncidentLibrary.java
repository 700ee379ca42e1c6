package io.faultline.lab.reader;

import io.faultline.lab.Lab;
import io.faultline.lab.incident.Incident;
import io.faultline.lab.incident.IncidentCatalog;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The `incidents` folder of a lab library. It is read once, when it is first needed.
public final class IncidentLibrary {
    public static final String FOLDER = "incidents";

    private static final IncidentLibrary SHIPPED = new IncidentLibrary(Optional.of(LabFolder.inside("labs/" + FOLDER)));

    private final Optional<LabFolder> folder;
    private @Nullable SequencedMap<String, String> files;
    private @Nullable List<Lab> series;

    private IncidentLibrary(Optional<LabFolder> folder) {
        this.folder = folder;
    }

    /// Returns the incidents of a library. It has none if a lab already uses the folder or the ID of a series.
    static IncidentLibrary of(LabFolder labs, List<String> labIds) {
        if (labs.isShipped()) {
            return SHIPPED;
        }
        boolean taken = labIds.stream()
                .anyMatch(id ->
                        id.equalsIgnoreCase(FOLDER) || IncidentSeries.ofId(id).isPresent());
        return new IncidentLibrary(Optional.of(labs.below(FOLDER))
                .filter(own -> !taken && own.read("lab.yaml").isEmpty()));
    }

    /// Returns the texts of the catalog by path, without parsing them; none if there is no catalog.
    public synchronized SequencedMap<String, String> files() {
        if (files == null) {
            var found = new TreeMap<String, String>();
            folder.ifPresent(root -> IncidentCatalog.FOLDERS.stream()
                    .flatMap(kind -> root.list(kind).stream()
                            .filter(name -> name.endsWith(IncidentCatalog.EXTENSION) && !name.startsWith("."))
                            .map(name -> kind + "/" + name))
                    .forEach(path -> root.read(path).ifPresent(text -> found.put(path, text))));
            if (!found.isEmpty()) {
                folder.flatMap(root -> root.read(IncidentCatalog.INDEX))
                        .ifPresent(text -> found.put(IncidentCatalog.INDEX, text));
            }
            files = Collections.unmodifiableSequencedMap(found);
        }
        return files;
    }

    public boolean isEmpty() {
        return files().isEmpty();
    }

    /// Returns the series that have something to draw. The first one has all causes.
    ///
    /// @throws io.faultline.source.ProblemException if the catalog is invalid
    public synchronized List<Lab> series() {
        if (series == null) {
            series = isEmpty()
                    ? List.of()
                    : IncidentLabs.seriesOf(
                            new IncidentCatalog(files(), folder.orElseThrow()::named), IncidentSeries.all());
        }
        return series;
    }

    /// Returns the series with a lab ID. The catalog is not read for other IDs.
    public Optional<Lab> find(String labId) {
        return IncidentSeries.ofId(labId)
                .flatMap(_ ->
                        series().stream().filter(lab -> lab.id().equals(labId)).findFirst());
    }

    /// Returns the catalog.
    ///
    /// @throws ProblemException if it is invalid, or has no cause
    public IncidentCatalog requireCatalog() {
        return series().stream()
                .findFirst()
                .flatMap(Lab::incident)
                .flatMap(Incident::catalog)
                .orElseThrow(() -> ProblemException.of(Problem.at(FOLDER, 0, "", "The lab library has no incidents.")
                        .maybe("Add a cause as incidents/causes/NAME.yaml, or check the path of the labs folder.")));
    }
}
