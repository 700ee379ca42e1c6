package io.faultline.lti;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import io.faultline.account.person.Person;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.lti.grades.ColumnMaxima;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.JwsHeader;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;
import org.springframework.stereotype.Component;

/// Lets an instructor add assignments to a platform's course (LTI Deep Linking 2.0). Nobody is signed in: the
/// ticket of the launch is the only credential. All methods throw [LtiException].
@Component
public final class DeepLinking {

    private static final Duration REPLY_LIFETIME = Duration.ofMinutes(5);

    /// What the instructor can select.
    ///
    /// @param courseClass empty if the course is not linked yet
    /// @param origins the sites that may show the page in a frame
    public record Picker(
            Optional<CourseClass> courseClass, List<Assignment> assignments, boolean multiple, List<String> origins) {}

    /// A signed reply, which the browser must post to the return URL.
    public record Reply(String returnUrl, String token, List<String> origins) {}

    private final PlatformRepository platforms;
    private final LaunchRepository launches;
    private final LaunchAdmission admission;
    private final ExternalClasses classes;
    private final ToolKeys keys;
    private final RandomGenerator random;
    private final InstantSource clock;

    DeepLinking(
            PlatformRepository platforms,
            LaunchRepository launches,
            LaunchAdmission admission,
            ExternalClasses classes,
            ToolKeys keys,
            RandomGenerator random,
            InstantSource clock) {
        this.platforms = platforms;
        this.launches = launches;
        this.admission = admission;
        this.classes = classes;
        this.keys = keys;
        this.random = random;
        this.clock = clock;
    }

    public Picker picker(String ticket) {
        LaunchMessage message = launches.require(ticket);
        return picker(platforms.requireEnabled(message.course().platformId()), message);
    }

    /// Ends the launch with the selected assignments; none cancels the selection.
    public Reply reply(String ticket, List<AssignmentId> selected, String launchUrl) {
        LaunchMessage message = launches.require(ticket);
        Platform platform = platforms.requireEnabled(message.course().platformId());
        Picker picker = picker(platform, message);
        LaunchMessage.Selection selection = selectionOf(message);
        Optional<CourseLink> link = admission.findLinkedClass(message.course()).map(LaunchAdmission.LinkedClass::link);
        List<Map<String, Object>> items = picker.assignments().stream()
                .filter(assignment -> selected.contains(assignment.id()))
                .map(assignment -> contentItem(
                        assignment,
                        launchUrl,
                        link.filter(_ -> selection.acceptsLineItems())
                                .flatMap(linked -> firstMaximum(linked, assignment))))
                .toList();
        if (items.size() != selected.size()) {
            throw new LtiException("A selected assignment has been removed or belongs to another class.");
        }
        if (items.size() > 1 && !selection.multiple()) {
            throw new LtiException("The platform accepts only one assignment at a time.");
        }
        Instant now = clock.instant();
        var claims = JwtClaimsSet.builder()
                .issuer(platform.settings().clientId())
                .audience(List.of(platform.settings().issuer()))
                .issuedAt(now)
                .expiresAt(now.plus(REPLY_LIFETIME))
                .claim("nonce", LaunchState.newSecret(random))
                .claim(LtiNames.MESSAGE_TYPE, "LtiDeepLinkingResponse")
                .claim(LtiNames.VERSION, LtiNames.LTI_VERSION)
                .claim(LtiNames.DEPLOYMENT_ID, message.course().deploymentId())
                .claim(LtiNames.CONTENT_ITEMS, items);
        selection.data().ifPresent(data -> claims.claim(LtiNames.DATA, data));
        var header = JwsHeader.with(SignatureAlgorithm.RS256).type("JWT").build();
        String token = new NimbusJwtEncoder(new ImmutableJWKSet<>(new JWKSet(keys.signingKey())))
                .encode(JwtEncoderParameters.from(header, claims.build()))
                .getTokenValue();
        launches.consume(ticket);
        return new Reply(selection.returnUrl(), token, picker.origins());
    }

    private Picker picker(Platform platform, LaunchMessage message) {
        LaunchMessage.Selection selection = selectionOf(message);
        if (message.user().role() != PlatformRole.INSTRUCTOR) {
            throw new LtiException("Only an instructor of the course can add Faultline assignments to it.");
        }
        Optional<CourseClass> linked =
                admission.findLinkedClass(message.course()).map(LaunchAdmission.LinkedClass::courseClass);
        linked.ifPresent(courseClass -> requireManager(platform, message.user(), courseClass));
        List<String> origins = Stream.concat(
                        platform.settings().origins().stream(), PlatformUrls.originOf(selection.returnUrl()).stream())
                .distinct()
                .toList();
        List<Assignment> assignments = linked.map(courseClass -> classes.assignmentsOf(courseClass.id()))
                .orElse(List.of());
        return new Picker(linked, assignments, selection.multiple(), origins);
    }

    private void requireManager(Platform platform, PlatformUser user, CourseClass courseClass) {
        Person person = admission.admitStaff(platform, user, courseClass).person();
        ClassAccess access = classes.findAccess(courseClass.id(), person.id())
                .orElseThrow(() -> new LtiException(LaunchAdmission.REMOVED_FROM_STAFF));
        if (!access.allows(ClassPermission.MANAGE)) {
            throw new LtiException(
                    courseClass.isArchived()
                            ? "The class “" + courseClass.name() + "” is archived."
                            : "Assistants of a class cannot add its assignments to a course.");
        }
    }

    private static LaunchMessage.Selection selectionOf(LaunchMessage message) {
        return message.selection().orElseThrow(() -> new LtiException("This launch does not select content."));
    }

    /// Moodle's activity form takes only whole numbers up to 100, so a column that Faultline may change gets its exact
    /// maximum later.
    private Optional<BigDecimal> firstMaximum(CourseLink link, Assignment assignment) {
        return ColumnMaxima.of(link.weighted(), classes.assignmentsWithPartsOf(link.classId()))
                .of(assignment.id())
                .map(maximum ->
                        link.weighted() && link.course().allowsChangingColumns() ? BigDecimal.valueOf(100) : maximum);
    }

    private static Map<String, Object> contentItem(
            Assignment assignment, String launchUrl, Optional<BigDecimal> maximum) {
        var item = new LinkedHashMap<String, Object>();
        item.put("type", "ltiResourceLink");
        item.put("title", assignment.title());
        item.put("url", launchUrl);
        item.put(
                "custom",
                Map.of(
                        LtiNames.ASSIGNMENT_PARAMETER,
                        Long.toString(assignment.id().value())));
        item.put("window", Map.of("targetName", "_blank"));
        maximum.ifPresent(points -> item.put("lineItem", LineItems.describe(assignment, points)));
        return item;
    }
}
