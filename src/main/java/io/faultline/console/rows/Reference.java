package io.faultline.console.rows;

import io.faultline.fabric.host.WindowsFeature;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A property value that stands for another object, such as the `OwnerNode` of a role. It prints and compares as the
/// name of that object, which is looked up only when one of its other properties is read.
///
/// @param cluster the cluster that the object belongs to; empty if the name is enough
public record Reference(Kind kind, String name, String cluster) {
    /// Returns the object as it is now.
    public Row resolve() {
        return Optional.ofNullable(fromText())
                .or(() -> ScriptContext.current().flatMap(context -> context.resolve(this)))
                .orElseThrow(() -> ValueErrors.notSupported("Reading the properties of '" + name + "' in this way"));
    }

    /// Returns whether its text is all that is known of the object, as for a GUID. It is then output as that text.
    boolean isValue() {
        return fromText() != null;
    }

    private @Nullable Row fromText() {
        return switch (kind) {
            case GUID -> Row.of(kind).with("Guid", name);
            case IP_ADDRESS -> Row.of(kind).with("IPAddressToString", name);
            case NET_IP_ADDRESS -> Row.of(kind).with("IPAddress", name).with("IPv4Address", name);
            case PING_REPLY -> Row.of(kind).with("RoundtripTime", Long.parseLong(name.replace(" ms", "")));
            case INSTALLED_FEATURE -> Row.of(kind).with("Name", featureName()).with("DisplayName", name);
            case NAMED_OBJECT -> Row.of(kind).with("Name", name);
            default -> null;
        };
    }

    private String featureName() {
        return Arrays.stream(WindowsFeature.values())
                .filter(feature -> feature.display().equals(name))
                .map(WindowsFeature::toString)
                .findFirst()
                .orElse(name);
    }

    /// Returns a property of the object. Its name needs no lookup.
    public @Nullable Object get(String property) {
        String nameProperty = kind == Kind.REPLICA_ENTRY ? "AllowedPrimaryServer" : "Name";
        boolean isName = property.equalsIgnoreCase(nameProperty) || property.equalsIgnoreCase("Name");
        return isName && kind != Kind.INSTALLED_FEATURE ? name : resolve().get(property);
    }

    @Override
    public String toString() {
        return name;
    }
}
