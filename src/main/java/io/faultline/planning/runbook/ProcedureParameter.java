package io.faultline.planning.runbook;

import static io.faultline.planning.runbook.PowerShellText.literal;

import io.faultline.fabric.HostId;
import java.util.List;

/// The host or site for which a procedure runs. The document asks for it, and each simulated run has one value.
///
/// @param procedure the title in the document, which all values share
/// @param variable  the session variable that holds the value
/// @param label     what the operator is asked for
/// @param values    all that the operator may enter
/// @param value     that of this run
public record ProcedureParameter(String procedure, String variable, String label, List<String> values, String value) {
    static final String HOST = "$hostName";

    static ProcedureParameter host(String procedure, String label, List<HostId> hosts, HostId selected) {
        return new ProcedureParameter(
                procedure, HOST, label, hosts.stream().map(HostId::name).toList(), selected.name());
    }

    /// Returns the label with the value of this run, such as `Failed host: HV02`.
    public String selection() {
        return label + ": " + value;
    }

    /// Returns the statements that set the variable and refuse an unknown value.
    String statements() {
        return assignment() + "\nif (" + variable + " -notin " + PowerShellText.array(values)
                + ") { throw 'Enter one of the listed names.' }";
    }

    /// Returns a script of this run as the document has it, with the question instead of the value.
    String asking(String script) {
        return script.replace(
                assignment(), variable + " = Read-Host " + literal(label + " (" + String.join(", ", values) + ")"));
    }

    private String assignment() {
        return variable + " = " + literal(value);
    }
}
