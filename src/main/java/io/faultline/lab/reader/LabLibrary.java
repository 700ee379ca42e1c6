package io.faultline.lab.reader;

import io.faultline.lab.AuthoredLabIds;
import io.faultline.lab.Lab;
import io.faultline.lab.course.CoursePlan;
import io.faultline.lab.course.FinalExamPlan;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// The labs in one place, in the order of its `catalog.yaml`. Those that come with the program are read once; of a
/// folder, reading a lab reads its files again, and whoever needs one often keeps it.
public final class LabLibrary {

    /// The name under which lint lists the course beside the labs.
    public static final String COURSE = "course";

    static final String CATALOG = "catalog.yaml";

    private static final Map<String, Lab> SHIPPED = new ConcurrentHashMap<>();

    private final LabFolder folder;
    private final List<CatalogEntry> entries;
    private final CoursePlan course;
    private final IncidentLibrary incidents;

    private record Catalog(List<CatalogEntry> entries, CoursePlan course) {}

    private LabLibrary(LabFolder folder, Catalog catalog) {
        this.folder = folder;
        this.entries = catalog.entries();
        this.course = catalog.course();
        this.incidents = IncidentLibrary.of(folder, ids(), course);
    }

    /// The labs that come with the program.
    public static LabLibrary shipped() {
        return of(LabFolder.inside("labs"));
    }

    /// The labs of a folder, while they are written.
    ///
    /// @throws ProblemException when its catalogue cannot be read
    public static LabLibrary in(Path labs) {
        return of(LabFolder.on(labs));
    }

    /// Returns a library of the one lab in a folder, which needs no catalog.
    public static LabLibrary ofLab(Path lab) {
        Path full = lab.toAbsolutePath().normalize();
        Path named = lab.normalize().endsWith(String.valueOf(full.getFileName())) ? lab.normalize() : full;
        var tags = new CatalogEntry.SearchTags(List.of(), List.of(), List.of());
        var entry = new CatalogEntry(
                String.valueOf(full.getFileName()), CatalogEntry.Status.DRAFT, 0, "", "", List.of(), List.of(), tags);
        return new LabLibrary(
                LabFolder.on(Objects.requireNonNullElse(named.getParent(), Path.of("."))),
                new Catalog(List.of(entry), CoursePlan.NONE));
    }

    private static LabLibrary of(LabFolder folder) {
        return new LabLibrary(folder, Yaml.read(folder.named(CATALOG), catalogText(folder), LabLibrary::catalog));
    }

    private static String catalogText(LabFolder folder) {
        String file = folder.named(CATALOG);
        return folder.read(CATALOG)
                .orElseThrow(() ->
                        ProblemException.of(Problem.at(file, 0, file, "The lab catalog '" + file + "' was not found.")
                                .maybe("Check the path of the labs folder.")));
    }

    /// A lab as it once was, from the files that were kept of it.
    ///
    /// @throws ProblemException when this program cannot read it any more
    public static Lab kept(String id, SequencedMap<String, String> files) {
        return IncidentLabs.readStored(id, files)
                .or(() -> CustomerSeries.readStored(id, files))
                .orElseGet(() -> LabReader.read(LabFolder.held(id, files), id));
    }

    /// Reads the files of a lab written in the browser. The given ID and revision replace those in its `lab.yaml`.
    ///
    /// @param id one of the [AuthoredLabIds]
    /// @throws ProblemException with everything that is wrong with it
    public static Lab authored(String id, int revision, Map<String, String> files) {
        var stamped = new TreeMap<>(files);
        stamped.put(LabReader.REVISION, id + " " + revision);
        return kept(id, stamped);
    }

    /// @throws ProblemException with everything that is wrong with it, or when the catalogue does not name it
    public Lab lab(String id) {
        if (entries.stream().noneMatch(entry -> entry.id().equals(id))) {
            return incidents
                    .find(id)
                    .or(() ->
                            id.equals(FinalExamPlan.BUILD_ID) ? CustomerSeries.of(course, this::lab) : Optional.empty())
                    .orElseThrow(
                            () -> ProblemException.of(Problem.unknown(folder.named(CATALOG), 0, "The lab", id, ids())));
        }
        return folder.isShipped()
                ? SHIPPED.computeIfAbsent(id, name -> LabReader.read(folder(name), name))
                : LabReader.read(folder(id), id);
    }

    /// The files of a lab, for those that look at more than the lab itself, such as its solutions.
    public LabFolder folder(String id) {
        return folder.below(id);
    }

    /// Returns the same labs with the incidents that their folder has now.
    public LabLibrary withCurrentIncidents() {
        return new LabLibrary(folder, new Catalog(entries, course));
    }

    /// Returns whether an ID stands for the incident catalog, and not for a lab of that name.
    public boolean namesIncidents(String id) {
        return id.equals(IncidentLibrary.FOLDER) && !ids().contains(id);
    }

    /// Returns whether an ID stands for the course, and not for a lab of that name.
    public boolean namesCourse(String id) {
        return id.equals(COURSE) && !course.isEmpty() && !ids().contains(id);
    }

    /// Reads `catalog.yaml` again, for findings that name a line in it.
    public YamlNode catalogSource() {
        return Yaml.read(folder.named(CATALOG), catalogText(folder));
    }

    public IncidentLibrary incidents() {
        return incidents;
    }

    public CoursePlan course() {
        return course;
    }

    public List<CatalogEntry> entries() {
        return entries;
    }

    public List<String> ids() {
        return entries.stream().map(CatalogEntry::id).toList();
    }

    /// Ids of the labs that learners are offered.
    public List<String> offered() {
        return offered(entries);
    }

    private static List<String> offered(List<CatalogEntry> entries) {
        return entries.stream()
                .filter(entry -> switch (entry.status()) {
                    case ACTIVE, BETA -> true;
                    case DRAFT, RETIRED, EXAM -> false;
                })
                .map(CatalogEntry::id)
                .toList();
    }

    private static Catalog catalog(YamlNode root) {
        List<CatalogEntry> entries = entries(root.onlyKeys("title", "units", "examIncidents", "labs"));
        List<String> ids = entries.stream().map(CatalogEntry::id).toList();
        List<String> customers = entries.stream()
                .filter(entry -> entry.status() == CatalogEntry.Status.EXAM)
                .map(CatalogEntry::id)
                .toList();
        return new Catalog(entries, new CourseReader(ids, offered(entries)).read(root, customers));
    }

    private static List<CatalogEntry> entries(YamlNode root) {
        List<CatalogEntry> entries = new ArrayList<>();
        for (YamlNode node : root.required("labs").list()) {
            if (node.isText()) {
                node.report(
                        "The entry '" + node.text() + "' needs an id and a status.",
                        "Write it as: - { id: " + node.text() + ", status: active }");
                continue;
            }
            node.onlyKeys(
                    "id", "status", "section", "feature", "objectives", "prerequisites", "keywords", "events", "exams");
            YamlNode id = node.required("id");
            if (entries.stream().anyMatch(entry -> entry.id().equals(id.text()))) {
                id.report("The lab '" + id.text() + "' is listed twice.", "Remove the duplicate.");
            }
            if (AuthoredLabIds.matches(id.text())) {
                id.report("The id '" + id.text() + "' is reserved for a lab in the database.", "Rename the lab.");
            }
            List<String> earlier = entries.stream().map(CatalogEntry::id).toList();
            for (YamlNode prerequisite : items(node, "prerequisites")) {
                if (prerequisite.isText() && !earlier.contains(prerequisite.text())) {
                    prerequisite.report(
                            "The prerequisite '" + prerequisite.text() + "' is not listed before this lab.",
                            "Check its ID, or move it up in the catalog.");
                }
            }
            entries.add(new CatalogEntry(
                    id.text(),
                    node.required("status").oneOf(CatalogEntry.Status.class),
                    id.line(),
                    node.optional("section").map(YamlNode::text).orElse(""),
                    node.optional("feature").map(YamlNode::text).orElse(""),
                    items(node, "objectives").stream().map(YamlNode::text).toList(),
                    items(node, "prerequisites").stream().map(YamlNode::text).toList(),
                    new CatalogEntry.SearchTags(
                            items(node, "keywords").stream().map(YamlNode::text).toList(),
                            items(node, "events").stream()
                                    .map(event -> event.number(0, 65_535))
                                    .toList(),
                            items(node, "exams").stream().map(YamlNode::text).toList())));
        }
        return List.copyOf(entries);
    }

    private static List<YamlNode> items(YamlNode node, String key) {
        return node.optional(key).map(YamlNode::list).orElse(List.of());
    }
}
