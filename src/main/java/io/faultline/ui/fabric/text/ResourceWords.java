package io.faultline.ui.fabric.text;

import io.faultline.eventlog.Level;
import io.faultline.fabric.cluster.ResourceState;
import io.faultline.fabric.event.ResourceEvent;
import io.faultline.fabric.event.SanEvent;

/// Describes the events of cluster resources and SAN disks.
final class ResourceWords {
    private ResourceWords() {}

    static String of(ResourceEvent event) {
        return switch (event) {
            case ResourceEvent.ClusterGroupAdded e ->
                "The empty group " + e.groupName() + " was added to " + e.cluster();
            case ResourceEvent.ClusterGroupRemoved e ->
                "The group " + e.groupName() + " was removed from " + e.cluster();
            case ResourceEvent.ClusterGroupRenamed e -> "The group " + e.groupName() + " was renamed to " + e.newName();
            case ResourceEvent.ClusterGroupMoved e -> "The group " + e.groupName() + " moved to " + e.to();
            case ResourceEvent.ResourceAdded e -> "The resource " + e.resourceName() + " was added to " + e.groupName();
            case ResourceEvent.ResourceRemoved e ->
                "The resource " + e.resourceName() + " was removed from " + e.cluster();
            case ResourceEvent.ResourceRenamed e ->
                "The resource " + e.resourceName() + " was renamed to " + e.newName();
            case ResourceEvent.ResourceMoved e ->
                "The resource " + e.resourceName() + " was moved to the group " + e.groupName();
            case ResourceEvent.ResourceStateSet e -> "The resource " + e.resourceName() + " is " + e.resourceState();
            case ResourceEvent.DiskMaintenanceSet e ->
                "Maintenance mode was turned " + (e.on() ? "on" : "off") + " for " + e.resourceName();
            case ResourceEvent.ResourceFailureTested e ->
                "The resource " + e.resourceName() + " failed in a test" + response(e.response());
            case ResourceEvent.ResourceDependenciesSet e ->
                "The resource " + e.resourceName() + " depends on "
                        + (e.expression().isEmpty() ? "no other resource" : e.expression());
            case ResourceEvent.PrivatePropertySet e ->
                e.privateProperty() + " of " + e.resourceName() + " was set to " + e.text();
            case ResourceEvent.ResourcePolicySet e ->
                e.property() + " of " + e.resourceName() + " was set to " + e.value();
        };
    }

    private static String response(ResourceEvent.Response response) {
        return switch (response) {
            case RESTART -> " and is restarted on its node";
            case FAIL_OVER -> " and fails over to another node";
            case NONE -> " and is not restarted";
        };
    }

    static Level level(ResourceEvent event) {
        boolean failed = event instanceof ResourceEvent.ResourceFailureTested
                || (event instanceof ResourceEvent.ResourceStateSet set && set.resourceState() == ResourceState.FAILED);
        return failed ? Level.ERROR : Level.INFORMATION;
    }

    static String of(SanEvent event) {
        return switch (event) {
            case SanEvent.InitiatorSet e ->
                "The iSCSI initiator service of " + e.host() + " is " + (e.serviceRunning() ? "running" : "stopped")
                        + ", with startup type " + (e.automaticStart() ? "Automatic" : "Manual");
            case SanEvent.TargetPortalAdded e -> e.host() + " added the iSCSI target portal " + e.portal();
            case SanEvent.IscsiPersistenceSet e ->
                "The iSCSI session of " + e.host() + " with " + e.storage() + " is " + (e.persistent() ? "" : "not ")
                        + "persistent";
            case SanEvent.IscsiSessionEnded e ->
                e.host() + " did not reconnect to " + e.storage() + ": its iSCSI session was not persistent";
            case SanEvent.LunPrepared e ->
                e.host() + " " + step(e).replace("#", e.volume().name());
        };
    }

    private static String step(SanEvent.LunPrepared event) {
        return switch (event.preparation()) {
            case ONLINE -> "brought # online";
            case OFFLINE -> "took # offline";
            case WRITABLE -> "made # writable";
            case READ_ONLY -> "made # read-only";
            case CLEAR, CLEAR_WITH_DATA -> "erased #";
            case INITIALIZE -> "initialized # as " + event.setting();
            case PARTITION -> "created a partition on #";
            case FORMAT -> "formatted # with " + event.setting();
        };
    }
}
