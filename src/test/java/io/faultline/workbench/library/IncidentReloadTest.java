package io.faultline.workbench.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.cli.Ran;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.CauseSummary;
import io.faultline.lab.incident.DraftCatalog;
import io.faultline.lab.incident.DraftCourse;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.testing.DraftLab;
import io.faultline.workbench.TestBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.FileSystemUtils;

@NullMarked
@Tag("long")
class IncidentReloadTest {
    private static final String ID = DraftCatalog.STANDARD;

    private final TestBench bench = TestBench.inMemory();
    private final LabRevisions revisions = new LabRevisions(JdbcClient.create(bench.sql));
    private final Path folder;
    private final DraftCatalog draft;

    IncidentReloadTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.draft = DraftCatalog.in(folder);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void onlyAValidCatalogReplacesTheOfferedOneAndStoredSeriesRemain() throws IOException {
        var labs = new Labs(draft.library(), revisions, InstantSource.system());
        var proofs = new LabProofs(labs, Runnable::run, InstantSource.system());
        var watch = new LabWatch(folder, labs, proofs);
        String first = labs.keep(ID);

        Files.writeString(folder.resolve("incidents/catalog.yaml"), "revision: 2");
        draft.replace("causes/local-iso", "prevention:", "prevent:");
        watch.look();
        assertThat(proofs.all().getLast().findings().toString()).contains("local-iso.yaml");
        assertThat(labs.lab(ID).hash()).isEqualTo(first);

        draft.replace("causes/local-iso", "prevent:", "prevention:");
        watch.look();
        assertThat(proofs.all().getLast().offered()).isEqualTo(2);
        assertThat(labs.lab(ID).hash()).isNotEqualTo(first);

        FileSystemUtils.deleteRecursively(folder.resolve("incidents"));
        watch.look();
        assertThat(labs.incidentSeries()).isEmpty();
        assertThat(proofs.all()).extracting(LabProof::id).doesNotContain("incidents");
        assertThat(Play.of(labs.lab(ID, first), 1, Mode.CHALLENGE).lab().title())
                .endsWith("does not live migrate");
    }

    @Test
    void theSeriesOfAUnitFollowsTheCourseAndItsStoredRevisionsRemain() throws IOException {
        draft.writeUnit("local-iso, paused-node");
        var labs = new Labs(draft.library(), revisions, InstantSource.system());
        var watch = new LabWatch(folder, labs, new LabProofs(labs, _ -> {}, InstantSource.system()));
        String first = labs.keep(DraftCatalog.UNIT);
        String whole = labs.lab(ID).hash();

        draft.writeUnit("paused-node, possible-owners");
        draft.replace("causes/paused-node", "prevention:", "prevent:");
        watch.look();
        assertThat(causesOf(labs.lab(DraftCatalog.UNIT))).containsExactly("paused-node", "possible-owners");
        assertThat(labs.lab(ID).hash()).isEqualTo(whole);

        draft.writeUnit("");
        watch.look();
        assertThatThrownBy(() -> labs.lab(DraftCatalog.UNIT)).hasMessageContaining("was not found");
        assertThat(causesOf(labs.lab(DraftCatalog.UNIT, first))).containsExactly("local-iso", "paused-node");
    }

    @Test
    void theCourseIsValidatedAgainWhenOneOfItsLabsChanges(@TempDir Path other) throws IOException {
        DraftCourse course = DraftCourse.in(other).withCauses("paused-node, local-iso", "");
        var labs = new Labs(course.library(), revisions, InstantSource.system());
        Deque<Runnable> checks = new ArrayDeque<>();
        var proofs = new LabProofs(labs, checks::add, InstantSource.system());
        var watch = new LabWatch(other, labs, proofs);
        watch.look();
        checks.getLast().run();
        assertThat(proofs.all().getLast().findings()).asString().contains("L112");

        course.runs(DraftCourse.FIRST, "Get-ClusterNode", "Get-VMDvdDrive SQL01");
        watch.look();
        checks.getLast().run();
        assertThat(proofs.all().getLast().phase()).isEqualTo(LabProof.Phase.SOUND);
    }

    private static List<String> causesOf(Lab series) {
        return series.incident().orElseThrow().causes().stream()
                .map(CauseSummary::id)
                .toList();
    }

    @Test
    void serversThatShareADatabaseCompareTheCausesOfUnits() throws IOException {
        DraftLab.in(folder);
        String catalog = "labs: [{ id: draft, status: active }]\nunits: [{ id: a, title: A, lab: draft, causes: ";
        Files.writeString(folder.resolve("catalog.yaml"), catalog + "[local-iso, paused-node] }]");
        String before = readFixed().labsHash();
        Files.writeString(folder.resolve("catalog.yaml"), catalog + "[local-iso, possible-owners] }]");
        assertThat(readFixed().labsHash()).isNotEqualTo(before);
    }

    @Test
    void serversThatShareADatabaseReadTheCatalogOnceAndCompareIt() throws IOException {
        Files.writeString(folder.resolve("catalog.yaml"), "labs: []");
        FixedContent content = readFixed();
        draft.replace("causes/local-iso", "An ISO file", "An image");
        assertThat(readFixed().labsHash()).isNotEqualTo(content.labsHash());
        var labs = new Labs(content, revisions, PublishedLabs.NONE, InstantSource.system());
        assertThat(labs.incidentCauses().getFirst().title()).startsWith("An ISO file");

        draft.replace("symptoms/move-fails", "].online", "].onlin");
        assertThatThrownBy(this::readFixed).hasMessageContaining("move-fails.yaml:10");
    }

    @ParameterizedTest
    @ValueSource(strings = {"incidents", ID, DraftCatalog.UNIT})
    void anOlderLabKeepsItsName(String id, @TempDir Path older) throws IOException {
        DraftLab.in(older).with("lab.yaml", "id: draft", "id: " + id);
        Files.move(older.resolve(DraftLab.ID), older.resolve(id));
        Files.writeString(older.resolve("catalog.yaml"), "labs: [{ id: " + id + ", status: active }]");
        var labs = new Labs(LabLibrary.in(older), revisions, InstantSource.system());
        assertThat(revisions.find(labs.keep(id)).orElseThrow().isIncident()).isFalse();
        assertThat(labs.incidentSeries()).isEmpty();
        assertThat(Ran.by("lint", "--seeds", "1", "--labs", older.toString()).out())
                .containsOnlyOnce(id + ": valid");
    }

    private FixedContent readFixed() {
        return FixedContent.read(Optional.of(folder), Optional.empty());
    }
}
