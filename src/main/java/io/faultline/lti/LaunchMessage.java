package io.faultline.lti;

import io.faultline.course.assignments.AssignmentId;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// What a verified ID token says.
///
/// @param assignment the assignment that the activity was created for, possibly in an earlier term's class
/// @param lineItemUrl the activity's grade column; empty if it has none
/// @param selection present if the platform asks for content instead of opening an activity
record LaunchMessage(
        PlatformCourse course,
        PlatformUser user,
        Optional<AssignmentId> assignment,
        String lineItemUrl,
        Optional<Selection> selection) {

    private static final int MAX_CONTEXT_ID_LENGTH = 255;
    private static final int MAX_TITLE_LENGTH = 200;

    /// The settings of a deep linking request. The data must be returned unchanged.
    record Selection(String returnUrl, boolean multiple, boolean acceptsLineItems, Optional<String> data) {}

    /// Reads the claims.
    ///
    /// @throws LtiException if something that Faultline needs is missing
    static LaunchMessage of(long platformId, JsonNode claims) {
        String type = PlatformJson.text(claims.path(LtiNames.MESSAGE_TYPE));
        Optional<Selection> selection = switch (type) {
            case "LtiResourceLinkRequest" -> {
                if (PlatformJson.text(claims.path(LtiNames.RESOURCE_LINK).path("id"))
                        .isEmpty()) {
                    throw new LtiException("The launch does not name an activity (resource link).");
                }
                yield Optional.empty();
            }
            case "LtiDeepLinkingRequest" -> Optional.of(selection(claims.path(LtiNames.DEEP_LINKING_SETTINGS)));
            default ->
                throw new LtiException("The message type “" + PlatformJson.shorten(type, 60) + "” is not supported.");
        };
        var user = PlatformUser.of(
                claims,
                claims.path("sub"),
                claims.path(LtiNames.ROLES),
                claims.path(LtiNames.LIS).path("person_sourcedid"));
        Optional<AssignmentId> assignment = Optional.of(
                        PlatformJson.text(claims.path(LtiNames.CUSTOM).path(LtiNames.ASSIGNMENT_PARAMETER)))
                .filter(id -> id.matches("[1-9][0-9]{0,17}"))
                .map(id -> new AssignmentId(Long.parseLong(id)));
        String lineItemUrl = url(claims.path(LtiNames.GRADE_SERVICE).path("lineitem"));
        return new LaunchMessage(course(platformId, claims), user, assignment, lineItemUrl, selection);
    }

    private static PlatformCourse course(long platformId, JsonNode claims) {
        JsonNode context = claims.path(LtiNames.CONTEXT);
        String id = PlatformJson.text(context.path("id"));
        if (id.isBlank() || !PlatformJson.isStorable(id, MAX_CONTEXT_ID_LENGTH)) {
            throw new LtiException("The launch does not name a course. Open Faultline from inside a course.");
        }
        String title = Stream.of(PlatformJson.text(context.path("title")), PlatformJson.text(context.path("label")))
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("Course " + id);
        JsonNode grades = claims.path(LtiNames.GRADE_SERVICE);
        return new PlatformCourse(
                platformId,
                PlatformJson.text(claims.path(LtiNames.DEPLOYMENT_ID)),
                id,
                PlatformJson.shorten(title, MAX_TITLE_LENGTH),
                url(claims.path(LtiNames.ROSTER_SERVICE).path("context_memberships_url")),
                url(grades.path("lineitems")),
                Stream.of(
                                LtiNames.SCORE_SCOPE,
                                LtiNames.RESULT_SCOPE,
                                LtiNames.LINE_ITEM_SCOPE,
                                LtiNames.LINE_ITEM_READ_SCOPE)
                        .filter(PlatformJson.texts(grades.path("scope"))::contains)
                        .toList());
    }

    private static Selection selection(JsonNode settings) {
        String returnUrl = PlatformJson.text(settings.path("deep_link_return_url"));
        if (PlatformUrls.originOf(returnUrl).isEmpty()) {
            throw new LtiException("The platform's return URL is missing or is not https.");
        }
        if (!PlatformJson.texts(settings.path("accept_types")).contains("ltiResourceLink")) {
            throw new LtiException("The platform does not accept links to activities in this place.");
        }
        return new Selection(
                returnUrl,
                settings.path("accept_multiple").asBoolean(false),
                settings.path("accept_lineitem").asBoolean(true),
                settings.hasNonNull("data") ? Optional.of(PlatformJson.text(settings.path("data"))) : Optional.empty());
    }

    private static String url(JsonNode node) {
        String url = PlatformJson.text(node);
        return PlatformJson.isStorable(url, PlatformUrls.MAX_LENGTH) ? url : "";
    }
}
