package io.faultline.lti;

/// The claim names and scopes of the LTI 1.3 specifications.
final class LtiNames {

    static final String LTI_VERSION = "1.3.0";

    private static final String CLAIM = "https://purl.imsglobal.org/spec/lti/claim/";
    static final String VERSION = CLAIM + "version";
    static final String MESSAGE_TYPE = CLAIM + "message_type";
    static final String DEPLOYMENT_ID = CLAIM + "deployment_id";
    static final String CONTEXT = CLAIM + "context";
    static final String RESOURCE_LINK = CLAIM + "resource_link";
    static final String ROLES = CLAIM + "roles";
    static final String CUSTOM = CLAIM + "custom";
    static final String LIS = CLAIM + "lis";

    private static final String DEEP_LINKING = "https://purl.imsglobal.org/spec/lti-dl/claim/";
    static final String DEEP_LINKING_SETTINGS = DEEP_LINKING + "deep_linking_settings";
    static final String CONTENT_ITEMS = DEEP_LINKING + "content_items";
    static final String DATA = DEEP_LINKING + "data";

    private static final String NRPS = "https://purl.imsglobal.org/spec/lti-nrps/";
    static final String ROSTER_SERVICE = NRPS + "claim/namesroleservice";
    static final String ROSTER_SCOPE = NRPS + "scope/contextmembership.readonly";

    private static final String AGS = "https://purl.imsglobal.org/spec/lti-ags/";
    static final String GRADE_SERVICE = AGS + "claim/endpoint";
    static final String SCORE_SCOPE = AGS + "scope/score";
    static final String RESULT_SCOPE = AGS + "scope/result.readonly";
    static final String LINE_ITEM_SCOPE = AGS + "scope/lineitem";
    static final String LINE_ITEM_READ_SCOPE = AGS + "scope/lineitem.readonly";

    /// The system role of an account that stands for nobody, such as the Test Student of Canvas.
    static final String TEST_USER_ROLE = "http://purl.imsglobal.org/vocab/lti/system/person#TestUser";

    /// The custom parameter of an activity that has the ID of its assignment.
    static final String ASSIGNMENT_PARAMETER = "faultline_assignment";

    private LtiNames() {}
}
