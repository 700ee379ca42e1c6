package io.faultline.workbench.library;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.format.OrganizationPolicyReader.PolicyFile;
import io.faultline.advisor.format.PolicyText;
import io.faultline.advisor.library.RuleFinding;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.advisor.lint.RuleLint;
import io.faultline.kernel.Sha256;
import io.faultline.lab.Lab;
import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.reader.CatalogEntry;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Finding;
import io.faultline.rehearsal.incident.IncidentLint;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The labs and rules of a server that shares its database. They are read once, because all servers must have
/// the same, and their hashes depend neither on paths nor on line endings.
public final class FixedContent {
    private static final int HASH_LENGTH = 12;

    private final LabLibrary library;
    private final Map<String, Lab> labs = new HashMap<>();
    private final Map<String, ProblemException> unreadable = new HashMap<>();
    private final Advisor advisor;

    private FixedContent(LabLibrary library, Optional<Path> rules) {
        this.library = library;
        for (String id : library.ids()) {
            try {
                labs.put(id, library.lab(id));
            } catch (ProblemException problems) {
                if (library.offered().contains(id)) {
                    throw problems;
                }
                unreadable.put(id, problems);
            }
        }
        advisor = rules.map(FixedContent::validated).orElseGet(Advisor::shipped);
    }

    /// Reads the given folders, or the built-in labs and rules.
    ///
    /// @throws ProblemException if a lab on offer cannot be read, or the rules fail their test suites
    public static FixedContent read(Optional<Path> labs, Optional<Path> rules) {
        LabLibrary library = labs.map(LabLibrary::in).orElseGet(LabLibrary::shipped);
        if (labs.isPresent() && !library.incidents().isEmpty()) {
            List<Problem> problems = IncidentLint.check(library, IncidentLint.Depth.READ).stream()
                    .filter(finding -> finding.code().equals("L001"))
                    .map(Finding::problem)
                    .toList();
            if (!problems.isEmpty()) {
                throw new ProblemException(problems);
            }
        }
        return new FixedContent(library, rules);
    }

    private static Advisor validated(Path folder) {
        Advisor advisor = Advisor.of(RuleLibrary.in(folder));
        List<Problem> problems =
                RuleLint.failures(advisor).stream().map(RuleFinding::problem).toList();
        if (!problems.isEmpty()) {
            throw new ProblemException(problems);
        }
        return advisor;
    }

    /// Returns a hash of the catalog and of everything in its labs that can change a score or a text.
    public String labsHash() {
        return hash(Stream.of(
                        library.entries().stream().map(this::describe),
                        library.course().units().stream().map(FixedContent::describe),
                        library.incidents().files().entrySet().stream().map(Object::toString))
                .flatMap(parts -> parts));
    }

    private static String describe(CourseUnit unit) {
        return List.of(
                        unit.id(),
                        unit.title(),
                        unit.summary(),
                        unit.lab(),
                        unit.causes(),
                        unit.incidentTitle(),
                        unit.practice(),
                        unit.whatIf().map(link -> link.page() + link.values()))
                .toString();
    }

    private String describe(CatalogEntry entry) {
        Lab lab = labs.get(entry.id());
        return List.of(
                        entry.id(),
                        entry.status(),
                        entry.section(),
                        entry.feature(),
                        entry.objectives(),
                        entry.prerequisites(),
                        lab == null ? "unreadable" : lab.hash())
                .toString();
    }

    /// Returns a hash of the rules, their cards, the product limits and the server's policy.
    public String rulesHash(Optional<PolicyFile> policy) {
        String rules = hash(advisor.library());
        return policy.map(file -> hash(Stream.of(rules, PolicyText.file(file.policy(), file.exemptions()))))
                .orElse(rules);
    }

    static String hash(RuleLibrary rules) {
        return hash(Stream.concat(
                Stream.of(rules.revision()), rules.cards().stream().map(Object::toString)));
    }

    private static String hash(Stream<String> parts) {
        MessageDigest digest = Sha256.newDigest();
        parts.forEach(part -> digest.update((part.replace("\r", "") + '\0').getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(digest.digest()).substring(0, HASH_LENGTH);
    }

    LabLibrary library() {
        return library;
    }

    /// Returns a lab as it was at the start.
    ///
    /// @throws ProblemException if it could not be read, or the catalog does not name it
    Lab lab(String id) {
        ProblemException problems = unreadable.get(id);
        if (problems != null) {
            throw problems;
        }
        Lab lab = labs.get(id);
        return lab == null ? library.lab(id) : lab;
    }

    Advisor advisor() {
        return advisor;
    }
}
