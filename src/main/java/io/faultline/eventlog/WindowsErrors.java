package io.faultline.eventlog;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.RefusalParts;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Reduces the simulator's errors to what Windows reports: the error code and its message, without the cause that
/// the simulator knows and without a suggested fix. Help on how to use a command is kept.
@NullMarked
public final class WindowsErrors {
    /// Replaces the simulator's reason, which PowerShell would show as the ID of the error.
    private static final String FAILED = "OperationFailed";
    private static final Pattern HRESULT = Pattern.compile("0x\\p{XDigit}{8}");
    private static final String WRONG_STATE =
            "The operation cannot be performed while the object is in its current state.";
    private static final Set<String> USAGE_CODES = Set.of(
            "0x80070057",
            "0x80070490",
            "0x800700B7",
            "0x80041017",
            "InvalidParameter",
            "ObjectNotFound",
            // A limit of the simulator must not look like a fault of the environment.
            "NotModelled",
            "NotSupported");

    /// Errors about the arguments of a command, and errors that already have the wording of Windows.
    private static final Set<String> UNCHANGED = Set.of(
            FAILED,
            "AlreadyThere",
            "AlreadyANode",
            "ClusterGroupNotFound",
            "ClusterNodeNotFound",
            "ClusterNotFound",
            "ClusterServiceNotRunning",
            "FileExists",
            "FileNotFound",
            "InvalidName",
            "NameTaken",
            "NetworkPathNotFound",
            "NotANode",
            "NothingToChange",
            "ObjectNotFound",
            "OwnerInUse",
            "SharedDisk",
            "StopWouldLoseQuorum",
            "TestConnectionException",
            "WouldLoseQuorum");

    /// Errors about the state of the environment that have no HRESULT.
    private static final Set<String> ABOUT_STATE = Set.of(
            "CannotPool",
            "ConfigurationVersion",
            "Detached",
            "DiskSizeMismatch",
            "DrainFailed",
            "LastCopy",
            "NoMigrationNetwork",
            "NoPower",
            "NodeQuarantined",
            "NotEnoughSpace",
            "NothingToRepair",
            "PausedCritical",
            "ProcessorNotCompatible",
            "ReadOnly",
            "ReplicaTakesNothing",
            "ReplicationRemains",
            "SourceNotEnabled",
            "SpaceDegraded",
            "StorageNotSafe",
            "StorageUnavailable",
            "SwitchDisconnected",
            "SwitchMissing");

    private WindowsErrors() {}

    /// Returns the error as Windows reports it. It is equal to the argument if there is nothing to withhold.
    public static Refusal of(Refusal error) {
        if (error.code().equals(FAILED)) {
            return new Refusal(FAILED, FAILED, error.text());
        }
        boolean aboutState = ABOUT_STATE.contains(error.reason())
                || HRESULT.matcher(error.code()).matches();
        if (!aboutState || USAGE_CODES.contains(error.code()) || UNCHANGED.contains(error.reason())) {
            return error;
        }
        return new Refusal(Character.isDigit(error.code().charAt(0)) ? error.code() : FAILED, FAILED, text(error));
    }

    private static String text(Refusal error) {
        if (!error.parts().equals(RefusalParts.NONE)) {
            return error.parts().message() + ".";
        }
        return switch (error.reason()) {
            case "NothingToRepair" -> "The technician found nothing wrong with this part.";
            case "SpaceDegraded" ->
                "A clustered space is in a degraded condition and the requested action cannot be completed at this time.";
            case "PausedCritical" -> systemMessage(error.code()).orElse(WRONG_STATE);
            case "NoMigrationNetwork" ->
                systemMessage(error.code())
                        .orElse(
                                "Virtual machine migration operation failed at migration source. Failed to establish a connection with the destination host.");
            default -> systemMessage(error.code()).orElse(error.text());
        };
    }

    /// Returns the system message of an HRESULT such as `0x80070005`, as a sentence.
    private static Optional<String> systemMessage(String code) {
        return Optional.of(code)
                .filter(HRESULT.asMatchPredicate())
                .flatMap(hex -> ErrorCodes.find(Integer.parseUnsignedInt(hex.substring(2), 16)))
                .map(ErrorCodes.ErrorCode::message)
                .map(message -> message.endsWith(".") ? message : message + ".");
    }

    /// Returns what Windows reports when a Replica server turns a primary server away; nothing for any other reason.
    public static Optional<String> ofReplicaConnection(String reason) {
        return switch (reason) {
            case "NotAReplicaServer", "AuthenticationNotAllowed", "FirewallClosed" ->
                Optional.of("Hyper-V cannot connect to the specified Replica server. Error: " + ofReplication(reason)
                        + ".");
            case "NotAuthorized" -> Optional.of(ofReplication(reason) + ".");
            default -> Optional.empty();
        };
    }

    /// Returns the cause that the events of Hyper-V Replica give for a failed cycle, without a final period.
    static String ofReplication(String reason) {
        String code = switch (reason) {
            case "HostNotRunning", "NotReached", "BrokerOffline", "NotAReplicaServer", "AuthenticationNotAllowed" ->
                "0x00002EFD";
            case "FirewallClosed" -> "0x00002EE2";
            case "HttpsInspected" -> "0x00002EF3";
            case "NotAuthorized" -> "0x80070005";
            case "NoCommonDomain" -> "0x80090303";
            case "PrimaryStorageUnavailable", "ReplicaStorageUnavailable" -> "0x80070003";
            case "ReplicaDiskFull" -> "0x80070070";
            case "CertificateExpired" -> "0x800B0101";
            case "CertificateUntrustedRoot" -> "0x800B0109";
            case "CertificateName" -> "0x800B010F";
            case "CertificateMissing" -> "0x80092004";
            case "CertificateRevoked" -> "0x80092010";
            case "CertificateNoPrivateKey" -> "0x8009000D";
            case "CertificateNoClientAuthentication", "CertificateNoServerAuthentication" -> "0x800B0110";
            default -> "";
        };
        return systemMessage(code).map(message -> message + " (" + code + ")").orElseGet(() -> switch (reason) {
            case "ReplicaSuspended", "ReplicaFailedOver" ->
                "The operation is not allowed in the current replication state";
            case "OutOfBoundsWrite" -> "An out-of-bounds write was encountered on the Replica virtual machine";
            default -> "The operation failed";
        });
    }
}
