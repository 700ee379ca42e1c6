package io.faultline.console.cmdlet;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Adds parameters that administrators often spell out, but for which the simulator has only one value or no use.
@NullMarked
public final class OptionalParameters {
    /// Takes what the pipeline takes, so that an object from another host acts on that host.
    public static final Parameter INPUT_OBJECT =
            Parameter.expression("InputObject", "Specifies objects that you can also pipe to this cmdlet.");

    private static final Set<Module> CIM_MODULES =
            EnumSet.of(Module.NET_SECURITY, Module.NET_ADAPTER, Module.ISCSI, Module.SMB_SHARE);
    private static final List<Option> OPTIONS = List.of(
            ignored("\\w+-AD[A-Z]\\w+", "Server", "the domain controller"),
            fixed("\\w+-AD[A-Z]\\w+", "AuthType", "Negotiate"),
            fixed("Get-NetFirewallRule", "PolicyStore", "PersistentStore", "ActiveStore", "localhost"),
            fixed("(New|Set|Enable|Disable)-NetFirewallRule", "PolicyStore", "PersistentStore", "localhost"),
            fixed("(Enable|Disable)-NetFirewallRule", "Direction", "Inbound"),
            fixed("(Enable|Disable)-NetFirewallRule", "Action", "Allow"),
            fixed("\\w+-SmbShare(Access)?", "ScopeName", "*"),
            fixed("Add-PhysicalDisk", "Usage", "AutoSelect"),
            ignored("Connect-IscsiTarget", "TargetPortalAddress", "the address of the portal"),
            ignored("Connect-IscsiTarget", "InitiatorPortalAddress", "the address of the initiator"),
            fixed("Connect-IscsiTarget", "TargetPortalPortNumber", "3260"),
            fixed("Connect-IscsiTarget", "AuthenticationType", "NONE"),
            ignored(
                    "Get-Certificate",
                    "SubjectName",
                    "the subject, which the Machine template takes from Active Directory"),
            ignored(
                    "Get-Certificate",
                    "DnsName",
                    "the DNS names, which the Machine template takes from Active Directory"),
            fixed("Get-Certificate", "Url", "ldap:", "ldap:///"));

    /// A parameter and its supported values. Without any, it accepts all values and warns that it has no effect.
    private record Option(Pattern cmdlets, Parameter parameter, List<String> values) {}

    private OptionalParameters() {}

    private static Option ignored(String cmdlets, String name, String meaning) {
        String help = "Specifies " + meaning + ". This parameter has no effect in this simulator.";
        return new Option(
                Pattern.compile(cmdlets), Parameter.of(name, Names.OTHER, help).list(), List.of());
    }

    private static Option fixed(String cmdlets, String name, String... values) {
        String help = "Must be " + String.join(" or ", values) + " in this simulator.";
        return new Option(Pattern.compile(cmdlets), Parameter.of(name, Names.OTHER, help), List.of(values));
    }

    /// Returns the cmdlet with those of the parameters that it has on Windows.
    public static Cmdlet addTo(Cmdlet cmdlet) {
        boolean takesInput = CIM_MODULES.contains(cmdlet.module())
                && cmdlet.parameters().stream().anyMatch(own -> !own.from().isEmpty());
        Stream<Parameter> options = OPTIONS.stream()
                .filter(option -> option.cmdlets().matcher(cmdlet.name()).matches())
                .map(Option::parameter);
        return cmdlet.withParameters(Stream.concat(options, takesInput ? Stream.of(INPUT_OBJECT) : Stream.empty())
                .filter(added -> cmdlet.parameters().stream().noneMatch(own -> own.isCalled(added.name())))
                .filter(added ->
                        !RealCmdlet.parameters(cmdlet.name(), added.name()).isEmpty())
                .toList());
    }

    /// Fails if a call gives one of the parameters an unsupported value.
    public static void verify(Call call) {
        for (Option option : OPTIONS) {
            String name = option.parameter().name();
            if (call.bound().containsKey(name)
                    && !option.values().isEmpty()
                    && call.cmdlet().parameters().contains(option.parameter())) {
                String value = call.text(name).orElse("");
                if (option.values().stream().noneMatch(value::equalsIgnoreCase)) {
                    throw call.notSupported(
                            "The value '" + value + "' of -" + name,
                            "Use " + option.values().getFirst() + ".");
                }
            }
        }
    }
}
