package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.host.SharePath;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.units.Units;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the editor refuses although a blueprint file may contain it: sizes that are too slow to check after
/// every edit, and new names and subnets that Windows would not accept.
final class EditorRules {

    static final String FILE = "environment.yaml";

    private static final int MAX_DRIVE_TYPES = 4;
    private static final Pattern COMPUTER_NAME = Pattern.compile("(?!\\d+$)[\\p{L}\\d][\\p{L}\\d-]{0,14}");
    private static final Pattern RESERVED = Pattern.compile("[\\\\/:*?\"<>|\\[\\]]");
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern SUBNET = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET + "/([89]|[12]\\d|30)");

    private EditorRules() {}

    static ProblemException refuse(String message) {
        return ProblemException.of(Problem.at(FILE, 0, "", message));
    }

    static void checkLength(long characters) {
        if (characters > EnvironmentDocument.MAX_CHARACTERS) {
            throw tooLarge(Units.count(EnvironmentDocument.MAX_CHARACTERS) + " characters of YAML");
        }
    }

    static void checkSize(BlueprintTree root) {
        checkLength(root.contentLength());
        for (ItemKind kind : ItemKind.values()) {
            if (kind.nodes(root).size() > kind.limit()) {
                throw tooLarge(kind.limit() + " " + kind.noun() + "s");
            }
        }
        if (NameReferences.hostSettings(root)
                .anyMatch(host -> host.select("drives").size() > MAX_DRIVE_TYPES)) {
            throw tooLarge(MAX_DRIVE_TYPES + " drive types per host");
        }
    }

    private static ProblemException tooLarge(String limit) {
        return refuse("The editor supports up to " + limit
                + ". To run a larger blueprint, select Open blueprint file in a sandbox.");
    }

    /// Returns the errors of changed fields that can be told without reading the blueprint.
    static Map<String, String> checkFields(BlueprintTree root, EnvironmentItem item, Map<String, String> changes) {
        Map<String, String> errors = new TreeMap<>();
        changes.forEach((field, value) -> {
            if (field.equals("name")) {
                checkName(root, item, value).ifPresent(error -> errors.put(field, error));
            } else if (field.equals("subnet") && !SUBNET.matcher(value).matches()) {
                errors.put(field, "Enter an IPv4 subnet with a prefix length of 8 to 30, such as 10.0.1.0/24.");
            } else if (field.equals("witnessShare") && SharePath.parse(value).isEmpty()) {
                errors.put(field, "Enter the path of a file share, such as \\\\FS1\\Witness.");
            } else if (field.equals("server")
                    && (value.isEmpty()
                            || value.length() > 64
                            || RESERVED.matcher(value).find())) {
                errors.put(field, "Enter a name of up to 64 characters, such as SAN1 or FS1, without a path.");
            }
        });
        return errors;
    }

    private static Optional<String> checkName(BlueprintTree root, EnvironmentItem item, String name) {
        boolean computer = item.kind() == ItemKind.HOST || item.kind() == ItemKind.CLUSTER;
        if (computer && !COMPUTER_NAME.matcher(name).matches()) {
            return Optional.of("Enter a computer name: up to 15 letters, digits and hyphens, and not only digits.");
        }
        if (name.isEmpty() || name.length() > 64 || RESERVED.matcher(name).find()) {
            return Optional.of("Enter a name of up to 64 characters, without \\ / : * ? \" < > | [ or ].");
        }
        // Hosts and clusters are both computer accounts.
        return (computer ? Stream.of(ItemKind.HOST, ItemKind.CLUSTER) : Stream.of(item.kind()))
                .filter(kind -> !name.equalsIgnoreCase(item.name())
                        && kind.find(root, name).isPresent())
                .findFirst()
                .map(kind -> "A " + kind.noun() + " named " + name + " already exists. Enter another name.");
    }
}
