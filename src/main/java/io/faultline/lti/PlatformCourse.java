package io.faultline.lti;

import java.util.List;

/// A course of a platform, which LTI calls a context, and its services. A URL is empty if the service is not
/// offered.
record PlatformCourse(
        long platformId,
        String deploymentId,
        String contextId,
        String title,
        String membersUrl,
        String lineItemsUrl,
        List<String> gradeScopes) {

    /// Returns the course with what a later launch says about it. A launch need not name every service.
    PlatformCourse updatedBy(PlatformCourse later) {
        return new PlatformCourse(
                platformId,
                deploymentId,
                contextId,
                later.title,
                later.membersUrl.isEmpty() ? membersUrl : later.membersUrl,
                later.lineItemsUrl.isEmpty() ? lineItemsUrl : later.lineItemsUrl,
                later.gradeScopes.isEmpty() ? gradeScopes : later.gradeScopes);
    }

    boolean allowsReadingResults() {
        return gradeScopes.contains(LtiNames.RESULT_SCOPE);
    }

    boolean allowsChangingColumns() {
        return !lineItemsUrl.isEmpty() && gradeScopes.contains(LtiNames.LINE_ITEM_SCOPE);
    }

    boolean allowsListingColumns() {
        return allowsChangingColumns()
                || (!lineItemsUrl.isEmpty() && gradeScopes.contains(LtiNames.LINE_ITEM_READ_SCOPE));
    }
}
