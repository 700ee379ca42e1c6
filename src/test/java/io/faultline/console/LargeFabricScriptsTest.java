package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.state.FabricState;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The limits of a console stand above real use: reports on the largest cluster take less than half the operations.
@Tag("long")
class LargeFabricScriptsTest {
    private static final FabricState FABRIC = Bench.with(
            IntStream.rangeClosed(1, 8).mapToObj(number -> "HV0" + number).toList(),
            IntStream.range(0, 8_000)
                    .mapToObj(number -> "VM" + (10_000 + number * 7_919 % 8_000))
                    .toList(),
            "Volume1");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$vms = Get-VM; ($vms | Sort-Object { $_.Name } -Descending | Select-Object Name, State, ComputerName, @{ n = 'GB'; e = { $_.MemoryAssigned / 1GB } } | ConvertTo-Csv).Count - 1",
                "$vms = Get-VM; $r = @(); foreach ($vm in $vms) { $r += [pscustomobject]@{ Name = $vm.Name; Host = $vm.ComputerName; Up = '{0:N1}' -f $vm.Uptime.TotalHours } }; $r.Count",
                "$vms = Get-VM; $h = @{}; $vms | % { if (-not $h.ContainsKey($_.Name)) { $h[$_.Name] = $_ } }; $h.Count",
                "$names = (Get-ClusterGroup).Name; @(Get-VM | ? { $names -contains $_.Name }).Count",
                "@(Compare-Object (Get-VM).Name ((Get-VM).Name | Sort-Object) -IncludeEqual).Count",
                "Get-VM | Format-List *; 8000",
                "Get-VM | Stop-VM; 8000",
            })
    @Tag("exhaustive")
    void aReportOn8000VmsIsWithinTheLimits(String script) {
        CountingHost host = new CountingHost();

        String output = Said.in(new Variables(host, ScriptLimits.STANDARD), FABRIC, script);

        assertThat(output.substring(Math.max(0, output.length() - 200))).endsWith("8000");
        assertThat(host.operations()).isLessThan(ScriptLimits.STANDARD.operations() / 2);
    }
}
