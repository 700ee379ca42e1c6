package io.faultline.ui.manual.link;

import java.util.List;
import java.util.Optional;
import org.springframework.util.AntPathMatcher;

/// The section of the manual for each route. A section is an address below `/help`, such as `classes#roster`.
public final class ManualSections {
    public static final String LAB = "learner#the-lab-page";
    public static final String TOUR = "learner#take-the-tour";
    public static final String EXAM = "learner#take-an-exam";
    public static final String INCIDENT = "incidents#what-you-can-see";
    public static final String SANDBOX = "learner#the-sandbox";
    public static final String REHEARSAL = "runbooks#rehearse";

    private record Topic(String section, List<String> routes) {}

    private static final AntPathMatcher MATCHER = new AntPathMatcher();
    /// The first match counts.
    private static final List<Topic> TOPICS = List.of(
            topic("learner", "/"),
            topic("learner#the-course", "/summary"),
            topic("learner#join-a-class", "/sign-in", "/join"),
            topic("openid-connect#accounts", "/sign-in/organization"),
            topic("learner#keep-your-work-without-a-class", "/account", "/profile"),
            topic("settings#sign-ins", "/change-password"),
            topic("learner#work-in-a-lab", "/labs/*", "/glossary", "/ledger"),
            topic(LAB, "/bench/*"),
            topic("learner#present-and-share", "/shared/*"),
            topic("learner#retry-and-compare", "/tries/*"),
            topic("learner#results-and-grades", "/result/**", "/grades", "/assignment/*"),
            topic("incidents", "/incidents"),
            topic("environments", "/environments"),
            topic("environments#items", "/environments/*"),
            topic("advisor", "/advisor"),
            topic("policies#rule-catalog", "/rules", "/rules/*"),
            topic("what-if", "/advisor/cpu", "/advisor/quorum", "/advisor/recovery"),
            topic("workshops#decision-record", "/advisor/record", "/workshops/*/record/*"),
            topic("workshops", "/workshops/**"),
            topic("workshops#join-a-workshop", "/invitation/*"),
            topic("labs", "/authors"),
            topic("classes#staff", "/staff-invitation/*", "/teach/invitation/*"),
            topic("classes#allow-guests", "/teach/guests"),
            topic("own-labs#copy-edit-and-publish-a-lab", "/teach/labs"),
            topic("own-labs#record-an-exercise", "/teach/labs/recordings/*"),
            topic("labs#labs-in-the-browser", "/teach/labs/*"),
            topic("lti", "/teach/platforms"),
            topic("privacy#delete-a-learner-or-a-class", "/teach/removed"),
            topic("instructor#monitor-a-lesson", "/teach", "/teach/*"),
            topic("gradebook#project-a-question", "/teach/*/results/question"),
            topic("instructor#results", "/teach/*/results", "/teach/*/assignments/*/results"),
            topic("instructor#assign-a-lab", "/give", "/teach/*/assignments", "/teach/*/assignments/new"),
            topic("instructor#gradebook", "/teach/*/grades"),
            topic("assignments#the-assignment-page", "/teach/*/assignments/**"),
            topic("instructor#grade-and-release", "/teach/*/marking/**"),
            topic("grading#regrade", "/teach/*/regrade/*"),
            topic("gradebook#audit-log", "/teach/*/audit"),
            topic("privacy#export", "/teach/*/learner/*"),
            topic("lti#link-a-course", "/teach/*/platform"),
            topic("classes#roster", "/teach/*/roster"),
            topic("classes#import-and-export", "/teach/*/roster/list"),
            topic("classes", "/teach/*/settings"));

    private ManualSections() {}

    /// Finds the section for a path such as `/teach/3/roster`.
    public static Optional<String> findByPath(String path) {
        return TOPICS.stream()
                .filter(topic -> topic.routes().stream().anyMatch(route -> MATCHER.match(route, path)))
                .map(Topic::section)
                .findFirst();
    }

    private static Topic topic(String section, String... routes) {
        return new Topic(section, List.of(routes));
    }
}
