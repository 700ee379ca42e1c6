package io.faultline.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.authoring.SolutionRecordings;
import io.faultline.course.CourseRoom;
import io.faultline.course.RosterMerges;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.ClassCopyPlan;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.membership.MergePreview;
import io.faultline.course.membership.MergeRequest;
import io.faultline.course.regrades.RegradeId;
import io.faultline.course.roster.RosterPreview;
import io.faultline.course.store.ClassSettingsTable;
import io.faultline.course.store.StaffTable;
import io.faultline.workbench.model.AttemptId;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.util.ReflectionUtils;

/// Calls every service method that concerns a class as each role of its staff and as another instructor, in an
/// active and in an archived class, and compares who is refused with the last column of `rights.txt`. Each call is
/// rolled back. Arguments other than IDs are empty: the check must come before anything is validated.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class ClassRolesTest {

    /// Written out instead of derived from the source: owner, instructor, assistant, and the same in the archive.
    private static final Map<String, String> ALLOWED = Map.of(
            "VIEW", "OIA OIA",
            "GRADE", "OIA ---",
            "SUPERVISE", "OIA ---",
            "EXPORT", "OI- OI-",
            "MANAGE", "OI- ---",
            "ADMINISTER", "O-- O--");

    private static final List<Class<?>> ID_TYPES = List.of(
            ClassId.class,
            AssignmentId.class,
            AttemptId.class,
            RegradeId.class,
            RosterPreview.class,
            MergeRequest.class,
            MergePreview.class);

    private final CourseRoom room = new CourseRoom().started();
    private final Map<StaffRole, Person> staff = new EnumMap<>(StaffRole.class);
    private final Map<Class<?>, Object> arguments = new HashMap<>();
    private final ClassId classId = room.theClass().id();
    private final Person stranger;

    ClassRolesTest() {
        Person learner = room.learners("Ada").getFirst();
        Assignment assignment = room.assign(room.plan());
        arguments.put(ClassId.class, classId);
        arguments.put(AssignmentId.class, assignment.id());
        arguments.put(PersonId.class, learner.id());
        arguments.put(AttemptId.class, room.judged(assignment, learner, 1, List.of()));
        room.regrades.dryRun(assignment.id(), assignment.lab().hash());
        arguments.put(
                RegradeId.class, room.regrades.of(assignment.id()).getFirst().id());
        arguments.put(RosterPreview.class, room.rosters.preview(classId, "Ada"));
        arguments.put(ClassCopyPlan.class, new ClassCopyPlan("Next", 7, ZoneOffset.UTC, false));
        var merge = new MergeRequest(
                classId, learner.id(), room.learners("Ada L").getFirst().id(), false);
        arguments.put(MergeRequest.class, merge);
        arguments.put(
                MergePreview.class, room.get(RosterMerges.class).preview(merge).orElseThrow());
        arguments.put(String.class, "");
        arguments.put(Optional.class, Optional.empty());
        arguments.put(List.class, List.of());
        arguments.put(Set.class, Set.of());
        arguments.put(Map.class, Map.of());
        for (StaffRole role : StaffRole.values()) {
            staff.put(role, room.accounts.instructor("The " + role.label()));
            room.get(StaffTable.class).setRole(classId, member(role).id(), role);
        }
        stranger = room.accounts.instructor("Stranger");
    }

    @AfterAll
    void signOut() {
        room.accounts.actAsNobody();
    }

    @TestFactory
    Stream<DynamicTest> eachRoleIsRefusedExactlyWhereTheTableSays() {
        var permissions = Rights.classPermissions();
        return Rights.serviceMethods()
                .filter(method -> ALLOWED.containsKey(permissions.getOrDefault(Rights.signature(method), "")))
                .map(method -> dynamicTest(Rights.signature(method), () -> {
                    assertThat(call(method, stranger, false))
                            .as("another instructor")
                            .isExactlyInstanceOf(AccessDeniedException.class);
                    assertThat(allowed(method, false) + " " + allowed(method, true))
                            .isEqualTo(ALLOWED.get(permissions.get(Rights.signature(method))));
                }));
    }

    @Test
    void everyInstructorMethodThatNamesPartOfAClassHasAPermission() {
        var roles = Rights.table();
        assertThat(Rights.serviceMethods()
                        .filter(method -> Stream.of(method.getParameterTypes()).anyMatch(ID_TYPES::contains))
                        // A recording is made in the caller's own sandbox; SolutionRecordingsTest tries those of
                        // others.
                        .filter(method -> method.getDeclaringClass() != SolutionRecordings.class)
                        .map(Rights::signature)
                        .filter(signature -> !Objects.requireNonNull(roles.get(signature), signature)
                                .contains(Rights.Caller.LEARNER)))
                .isSubsetOf(Rights.classPermissions().keySet());
        assertThat(Rights.classPermissions().values()).isSubsetOf(ALLOWED.keySet());
    }

    private String allowed(Method method, boolean archived) {
        return Stream.of(StaffRole.values())
                .map(role -> call(method, member(role), archived) instanceof ClassPermissionException
                        ? "-"
                        : role.name().substring(0, 1))
                .collect(Collectors.joining());
    }

    private Person member(StaffRole role) {
        return Objects.requireNonNull(staff.get(role));
    }

    /// Returns what the call throws.
    private @Nullable Throwable call(Method method, Person caller, boolean archived) {
        Object service = room.get(method.getDeclaringClass());
        var values = Stream.of(method.getParameterTypes()).map(this::argument).toArray();
        room.accounts.actAs(Admission.of(room.accounts.people.find(caller.id()).orElseThrow()));
        return room.accounts.database.transactions().execute(transaction -> {
            transaction.setRollbackOnly();
            if (archived) {
                room.get(ClassSettingsTable.class).archive(classId, room.accounts.clock.instant());
            }
            return catchThrowable(() -> ReflectionUtils.invokeMethod(method, service, values));
        });
    }

    private @Nullable Object argument(Class<?> type) {
        return type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : arguments.get(type);
    }
}
