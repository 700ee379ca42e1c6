package io.faultline.eventlog;

/// Why changes of a VM do not reach its replica, in words.
public final class ReplicationTrouble {
    private ReplicationTrouble() {}

    public static String words(String reason) {
        return switch (reason) {
            case "HostNotRunning" -> "the Replica server is not responding";
            case "NotReached" -> "the Replica server is unreachable";
            case "PrimaryStorageUnavailable" -> "the primary server cannot access the VM's storage";
            case "ReplicaStorageUnavailable" -> "the Replica server cannot access the replica's storage";
            case "BrokerOffline" -> "the replica has moved, and its Replica Broker is not online";
            case "ReplicaMoved" -> "the replica is no longer on the configured Replica server";
            case "ReplicaSuspended" -> "replication is paused on the Replica server";
            case "OutOfBoundsWrite" -> "the primary VM's disk was expanded, but the replica's disk was not";
            case "ReplicaDiskFull" -> "there is not enough space on the replica's volume (0x80070070)";
            case "ReplicaFailedOver" -> "the VM has failed over to the replica";
            case "NotAReplicaServer" -> "the destination host is not enabled as a Replica server";
            case "AuthenticationNotAllowed" ->
                "the Replica server does not accept this authentication type on this port";
            case "NotAuthorized" -> "the Replica server does not allow replication from this host";
            case "NoCommonDomain" -> "the two hosts are not in the same domain or in trusted domains";
            case "HttpsInspected" -> "a proxy between the hosts inspects HTTPS traffic";
            case "CertificateName" -> "a certificate was issued to a different name";
            case "CertificateMissing" -> "a host has no certificate";
            case "CertificateExpired" -> "a certificate has expired";
            case "CertificateRevoked" -> "a certificate has been revoked";
            case "CertificateNoClientAuthentication" -> "a certificate is not valid for client authentication";
            case "CertificateNoServerAuthentication" -> "a certificate is not valid for server authentication";
            case "CertificateNoPrivateKey" -> "a certificate has no private key";
            case "CertificateUntrustedRoot" -> "a certificate chains to a root that the other server does not trust";
            case "FirewallClosed" -> "the firewall on the Replica server blocks replication";
            case "LogNotClosed" -> "the primary host failed before the replication log was closed";
            case "LogTooLarge" -> "the replication log exceeds half the size of the VM's disks";
            case "DiskChanged" -> "a disk was modified without change tracking";
            case "Asked" -> "an administrator requested it";
            default -> reason;
        };
    }
}
