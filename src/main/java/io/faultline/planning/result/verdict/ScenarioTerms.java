package io.faultline.planning.result.verdict;

import io.faultline.advisor.Need;
import io.faultline.advisor.Workload;

/// The names of needs and of workload types.
public final class ScenarioTerms {

    private ScenarioTerms() {}

    public static String title(Need need) {
        return switch (need) {
            case PLANNED_HOST_MAINTENANCE -> "Host maintenance";
            case UNPLANNED_HOST_FAILURE -> "Host failure";
            case SITE_DISASTER -> "Site failure";
            case NO_EXTERNAL_SAN -> "No external SAN";
            case STORAGE_MOVE_WITHOUT_DOWNTIME -> "Storage migration";
            case PLANNED_SITE_MOVE -> "Planned site move";
        };
    }

    /// Returns whether a need can have an RPO and an RTO.
    public static boolean hasTargets(Need need) {
        return need == Need.UNPLANNED_HOST_FAILURE || need == Need.SITE_DISASTER || need == Need.PLANNED_SITE_MOVE;
    }

    public static String kind(Workload.Kind kind) {
        return switch (kind) {
            case SQL_SERVER -> "SQL Server";
            case DOMAIN_CONTROLLER -> "Domain controller";
            case FILE_SERVER -> "File server";
            case GUEST_CLUSTER -> "Guest cluster";
            case EXCHANGE -> "Exchange Server";
            case WEB -> "Web servers";
            case DESKTOPS -> "Desktops";
            case OTHER -> "Other";
        };
    }
}
