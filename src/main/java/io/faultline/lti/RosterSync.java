package io.faultline.lti;

import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.ExternalEnrollment;
import io.faultline.course.access.UndoHandler;
import io.faultline.course.access.UndoLog;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.classes.UndoableAction;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/// Reads the roster of a platform's course (LTI Names and Role Provisioning Services 2.0) and applies it to the
/// class.
@Component
final class RosterSync implements UndoHandler {

    private static final int MAX_MEMBERS = 10_000;
    private static final PlatformClient.Service MEMBERS = new PlatformClient.Service(
            LtiNames.ROSTER_SCOPE, "application/vnd.ims.lti-nrps.v2.membershipcontainer+json");
    private static final String NO_ROOM = "A class can have at most " + CourseClass.MOST_MEMBERS + " learners.";

    private final PlatformClient client;
    private final CourseLinkRepository links;
    private final ExternalClasses classes;
    private final ExternalEnrollment enrollment;
    private final ClassRoll roll;
    private final UndoLog undoLog;
    private final Audit audit;
    private final InstantSource clock;

    RosterSync(
            PlatformClient client,
            CourseLinkRepository links,
            ExternalClasses classes,
            ExternalEnrollment enrollment,
            ClassRoll roll,
            UndoLog undoLog,
            Audit audit,
            InstantSource clock) {
        this.client = client;
        this.links = links;
        this.classes = classes;
        this.enrollment = enrollment;
        this.roll = roll;
        this.undoLog = undoLog;
        this.audit = audit;
        this.clock = clock;
    }

    /// Compares the complete roster with the class, and changes nothing.
    RosterChanges compare(Platform platform, CourseLink link) {
        // Read first, so that a learner who launches during the download is not taken for missing.
        Map<String, PersonId> known = new HashMap<>(
                classes.learnersBySubject(link.classId(), platform.settings().issuer()));
        Roster roster = readRoster(platform, link.course());
        // A test user who has launched stays enrolled, so that the platform's student view keeps working.
        known.keySet().removeAll(roster.testUsers());
        Map<String, PlatformUser> active = roster.activeLearners();
        Set<PersonId> fromPlatform = Set.copyOf(known.values());
        Set<PersonId> present = known.entrySet().stream()
                .filter(learner -> active.containsKey(learner.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
        var returning = new ArrayList<Member>();
        var leaving = new ArrayList<Member>();
        for (Member member : roll.of(link.classId())) {
            PersonId id = member.person().id();
            if (fromPlatform.contains(id) && member.isIn() != present.contains(id)) {
                (member.isIn() ? leaving : returning).add(member);
            }
        }
        List<PlatformUser> added = active.values().stream()
                .filter(user -> !known.containsKey(user.subject()))
                .toList();
        return new RosterChanges(
                link, added, List.copyOf(returning), List.copyOf(leaving), present.size() - returning.size());
    }

    /// Applies all changes or none, and returns the ID of the action that undoes the withdrawals, if there were any.
    Optional<Long> apply(
            Platform platform, CourseClass courseClass, RosterChanges changes, boolean withdraw, boolean reenroll) {
        return audit.change(courseClass.course(), () -> {
            if (!links.lock(changes.link().id())) {
                throw new LtiException("The class has been unlinked from this course.");
            }
            List<Member> leaving = withdraw ? current(courseClass, idsOf(changes.leaving()), true) : List.of();
            List<Member> returning = reenroll ? current(courseClass, idsOf(changes.returning()), false) : List.of();
            classes.withdraw(courseClass, leaving);
            if (!classes.reenroll(courseClass, returning)) {
                throw new LtiException(NO_ROOM);
            }
            int added = add(platform, courseClass, changes.added());
            links.setRosterSyncedAt(changes.link().id(), clock.instant());
            String summary = added + " added, " + returning.size() + " re-enrolled, " + leaving.size() + " withdrawn";
            audit.append(
                    courseClass, new Audit.Note(AuditKind.PLATFORM_ROSTER_SYNCED, AuditSubject.NONE, "", summary, ""));
            return leaving.isEmpty() ? Optional.empty() : Optional.of(recordWithdrawal(courseClass, leaving));
        });
    }

    @Override
    public String kind() {
        return "platform-withdrawal";
    }

    @Override
    public ClassPermission permission() {
        return ClassPermission.MANAGE;
    }

    @Override
    public Optional<String> undo(CourseClass courseClass, UndoableAction action) {
        List<PersonId> ids = Stream.of(action.detail().split(" ", -1))
                .map(id -> new PersonId(Long.parseLong(id)))
                .toList();
        return classes.reenroll(courseClass, current(courseClass, ids, false))
                ? Optional.empty()
                : Optional.of(NO_ROOM);
    }

    private int add(Platform platform, CourseClass courseClass, List<PlatformUser> users) {
        Set<String> known = classes.learnersBySubject(
                        courseClass.id(), platform.settings().issuer())
                .keySet();
        List<PlatformUser> missing =
                users.stream().filter(user -> !known.contains(user.subject())).toList();
        for (PlatformUser user : missing) {
            var result = enrollment.admitLearner(
                    courseClass, platform.identityOf(user.subject()), user.name(), user.details());
            if (result instanceof ExternalEnrollment.Result.Refused(var reason)) {
                throw new LtiException(reason);
            }
        }
        return missing.size();
    }

    private long recordWithdrawal(CourseClass courseClass, List<Member> learners) {
        String description = "Removed " + learners.size() + (learners.size() == 1 ? " learner" : " learners")
                + ", following the learning platform";
        String ids =
                idsOf(learners).stream().map(id -> Long.toString(id.value())).collect(Collectors.joining(" "));
        return undoLog.record(courseClass.id(), kind(), courseClass.id().value(), Optional.empty(), description, ids);
    }

    /// Returns those of the learners who are now enrolled, or those who are now withdrawn.
    private List<Member> current(CourseClass courseClass, List<PersonId> ids, boolean enrolled) {
        Set<PersonId> wanted = Set.copyOf(ids);
        return roll.of(courseClass.id()).stream()
                .filter(member -> member.isIn() == enrolled
                        && wanted.contains(member.person().id()))
                .toList();
    }

    private static List<PersonId> idsOf(List<Member> members) {
        return members.stream().map(member -> member.person().id()).toList();
    }

    /// The active learners by subject, and the subjects of the test users, who are not among them.
    private record Roster(Map<String, PlatformUser> activeLearners, Set<String> testUsers) {}

    private Roster readRoster(Platform platform, PlatformCourse course) {
        if (course.membersUrl().isEmpty()) {
            throw new LtiException("The platform does not offer its roster. Turn on Names and Role Provisioning for the"
                    + " tool, then open Faultline from the course once.");
        }
        var learners = new LinkedHashMap<String, PlatformUser>();
        var testUsers = new HashSet<String>();
        client.getPages(platform, MEMBERS, course.membersUrl(), page -> {
            String contextId = PlatformJson.text(page.path("context").path("id"));
            if (!page.path("members").isArray() || !(contextId.isEmpty() || contextId.equals(course.contextId()))) {
                throw new LtiException("The platform's response is not the roster of this course.");
            }
            for (JsonNode member : page.path("members")) {
                var user = PlatformUser.of(
                        member, member.path("user_id"), member.path("roles"), member.path("lis_person_sourcedid"));
                String status = PlatformJson.text(member.path("status"));
                boolean active = status.isEmpty() || status.equalsIgnoreCase("Active");
                if (PlatformJson.texts(member.path("roles")).contains(LtiNames.TEST_USER_ROLE)) {
                    testUsers.add(user.subject());
                } else if (user.role() == PlatformRole.LEARNER && active) {
                    learners.put(user.subject(), user);
                }
            }
            if (learners.size() + testUsers.size() > MAX_MEMBERS) {
                throw new LtiException(NO_ROOM);
            }
        });
        return new Roster(learners, testUsers);
    }
}
