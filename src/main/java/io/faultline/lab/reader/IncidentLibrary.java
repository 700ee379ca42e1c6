package io.faultline.lab.reader;

import io.faultline.lab.Lab;
import io.faultline.lab.course.CoursePlan;
import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.course.FinalExamPlan;
import io.faultline.lab.incident.Incident;
import io.faultline.lab.incident.IncidentCatalog;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.lab.incident.UnitCauses;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The `incidents` folder of a lab library, and the series that it gives with the library's course. The folder is
/// read once, when it is first needed.
public final class IncidentLibrary {
    public static final String FOLDER = "incidents";

    private static final Content SHIPPED = new Content(Optional.of(LabFolder.inside("labs/" + FOLDER)));

    private final Content content;
    private final CoursePlan course;
    private @Nullable List<Lab> series;
    private @Nullable List<Lab> examSeries;

    private IncidentLibrary(Content content, CoursePlan course) {
        this.content = content;
        this.course = course;
    }

    /// Returns the incidents of a library. It has none if a lab already uses the folder or the ID of a topic's series.
    static IncidentLibrary of(LabFolder labs, List<String> labIds, CoursePlan course) {
        if (labs.isShipped()) {
            return new IncidentLibrary(SHIPPED, course);
        }
        boolean taken = labIds.stream()
                .anyMatch(id -> id.equalsIgnoreCase(FOLDER)
                        || IncidentSeries.ofId(id)
                                .filter(named -> !named.isOfUnit())
                                .isPresent());
        return new IncidentLibrary(
                new Content(Optional.of(labs.below(FOLDER))
                        .filter(own -> !taken && own.read("lab.yaml").isEmpty())),
                course);
    }

    /// Returns the same incidents with the units of another course. The folder is not read again.
    public IncidentLibrary withCourse(CoursePlan changed) {
        return changed.equals(course) ? this : new IncidentLibrary(content, changed);
    }

    /// Returns the texts of the catalog by path, without parsing them; none if there is no catalog.
    public SequencedMap<String, String> files() {
        return content.files();
    }

    public boolean isEmpty() {
        return files().isEmpty();
    }

    /// Returns the series that have something to draw: those of the topics, then those of the units. The first one
    /// has all causes.
    ///
    /// @throws ProblemException if the catalog is invalid
    public synchronized List<Lab> series() {
        if (series == null) {
            List<Lab> found = new ArrayList<>(content.topicSeries());
            findCatalog().ifPresent(catalog -> course.units().forEach(unit -> found.addAll(seriesOf(unit, catalog))));
            series = List.copyOf(found);
        }
        return series;
    }

    /// Returns the series of the final exam, whose titles do not say what their pools have.
    private synchronized List<Lab> examSeries() {
        if (examSeries == null) {
            List<List<String>> pools =
                    course.finalExam().map(FinalExamPlan::incidentPools).orElse(List.of());
            examSeries = findCatalog().stream()
                    .flatMap(catalog -> IntStream.rangeClosed(1, pools.size())
                            .mapToObj(number -> IncidentLabs.seriesOf(
                                    catalog.forUnit(new UnitCauses("Final exam " + number, pools.get(number - 1))),
                                    List.of(IncidentSeries.ofUnit(FinalExamPlan.INCIDENT_NAME + number)))))
                    .flatMap(List::stream)
                    .toList();
        }
        return examSeries;
    }

    /// A unit draws those of its causes that exist. The course lint reports the others.
    private static List<Lab> seriesOf(CourseUnit unit, IncidentCatalog catalog) {
        return IncidentLabs.seriesOf(
                catalog.forUnit(new UnitCauses(unit.incidentTitle(), unit.causes())),
                List.of(IncidentSeries.ofUnit(unit.id())));
    }

    /// Returns the series with a lab ID. The catalog is not read for other IDs.
    public Optional<Lab> find(String labId) {
        return IncidentSeries.ofId(labId)
                .flatMap(_ -> Stream.<Supplier<List<Lab>>>of(this::series, this::examSeries)
                        .flatMap(all -> all.get().stream())
                        .filter(lab -> lab.id().equals(labId))
                        .findFirst());
    }

    /// Returns the catalog; empty if it has no cause.
    ///
    /// @throws ProblemException if it is invalid
    public Optional<IncidentCatalog> findCatalog() {
        return content.topicSeries().stream().findFirst().flatMap(Lab::incident).flatMap(Incident::catalog);
    }

    /// Returns the catalog.
    ///
    /// @throws ProblemException if it is invalid, or has no cause
    public IncidentCatalog requireCatalog() {
        return findCatalog()
                .orElseThrow(() -> ProblemException.of(Problem.at(FOLDER, 0, "", "The lab library has no incidents.")
                        .maybe("Add a cause as incidents/causes/NAME.yaml, or check the path of the labs folder.")));
    }

    /// What does not depend on the course.
    private static final class Content {
        private final Optional<LabFolder> folder;
        private @Nullable SequencedMap<String, String> files;
        private @Nullable List<Lab> topicSeries;

        Content(Optional<LabFolder> folder) {
            this.folder = folder;
        }

        synchronized SequencedMap<String, String> files() {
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

        synchronized List<Lab> topicSeries() {
            if (topicSeries == null) {
                topicSeries = files().isEmpty()
                        ? List.of()
                        : IncidentLabs.seriesOf(
                                new IncidentCatalog(files(), folder.orElseThrow()::named), IncidentSeries.all());
            }
            return topicSeries;
        }
    }
}
