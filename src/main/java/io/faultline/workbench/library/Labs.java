package io.faultline.workbench.library;

import io.faultline.lab.Lab;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.lab.reader.LabFolder;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The labs that learners are offered, and every revision that was ever begun. A lab is read once; a new
/// revision takes its place when it has passed (see [LabWatch]). All are read before the first visitor comes.
public final class Labs extends BeforeVisitors implements LabFinder {
    private volatile LabLibrary library;
    private final LabRevisions revisions;
    private final InstantSource clock;
    private final Map<String, Lab> current = new ConcurrentHashMap<>();
    private final Map<String, Lab> pinned = new ConcurrentHashMap<>();

    public Labs(LabLibrary library, LabRevisions revisions, InstantSource clock) {
        this.library = library;
        this.revisions = revisions;
        this.clock = clock;
    }

    /// In the order of the catalogue; what cannot be read is left out.
    public List<Lab> offered() {
        return library.offered().stream().flatMap(id -> readable(id).stream()).toList();
    }

    /// Returns the labs of [#offered] with their catalog entries.
    public LearningPath path() {
        LabLibrary catalog = library;
        List<String> offered = catalog.offered();
        return new LearningPath(catalog.entries().stream()
                .filter(entry -> offered.contains(entry.id()))
                .flatMap(entry -> readable(entry.id()).map(lab -> new LearningPath.Item(lab, entry)).stream())
                .toList());
    }

    /// As it is offered now, if it can be read.
    Optional<Lab> readable(String id) {
        try {
            return Optional.of(lab(id));
        } catch (ProblemException unsound) {
            return Optional.empty();
        }
    }

    LabLibrary library() {
        return library;
    }

    /// Its catalogue has changed.
    void library(LabLibrary changed) {
        library = changed;
    }

    /// As it is offered now; one that is in no library, as it was kept last.
    ///
    /// @throws ProblemException when there is no such lab, or it is not sound
    public Lab lab(String id) {
        return current.computeIfAbsent(
                id,
                wanted -> (DecisionLab.is(wanted) ? revisions.newest(wanted) : Optional.<Lab>empty())
                        .orElseGet(() -> library.lab(wanted)));
    }

    /// As it was in a revision.
    ///
    /// @throws ProblemException when nobody kept it, or this program cannot read it any more
    public Lab lab(String id, String hash) {
        Lab now = current.get(id);
        if (now != null && now.hash().equals(hash)) {
            return now;
        }
        return pinned.computeIfAbsent(hash, wanted -> revisions.find(wanted).orElseGet(() -> matching(id, wanted)));
    }

    private Lab matching(String id, String hash) {
        Lab now = lab(id);
        if (now.hash().equals(hash)) {
            return now;
        }
        throw ProblemException.of(
                Problem.at("lab_revision", 0, hash, "This revision of the lab '" + id + "' is not in the database.")
                        .maybe("Check that the server uses the database in which the attempt was started."));
    }

    /// Keeps the revision that is offered now, so that it can be pinned.
    ///
    /// @return its hash
    public String keep(String id) {
        Lab lab = lab(id);
        revisions.keep(lab, clock.instant());
        return lab.hash();
    }

    /// Keeps a lab that is in no library, so that it can be given to a class.
    public void keep(Lab made) {
        revisions.keep(made, clock.instant());
    }

    /// Revisions that were kept, the newest first.
    public List<LabRevisions.Row> revisions(String id) {
        return revisions.of(id);
    }

    /// A revision that has passed is offered from now on.
    public void offer(Lab passed) {
        current.put(passed.id(), passed);
        revisions.keep(passed, clock.instant());
    }

    @Override
    public Lab current(String id) {
        return lab(id);
    }

    @Override
    public Optional<LabFolder> folder(String id) {
        return library.ids().contains(id) ? Optional.of(library.folder(id)) : Optional.empty();
    }

    @Override
    public Lab pinned(String id, String hash) {
        return lab(id, hash);
    }

    @Override
    void prepare() {
        offered();
    }
}
