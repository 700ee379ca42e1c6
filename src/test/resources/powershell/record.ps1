# Runs each line of a file as a script and writes its output. Started by "./faultline bench powershell".
param([string]$Snippets, [string]$Recording)

$runspace = [runspacefactory]::CreateRunspace()
$runspace.ThreadOptions = 'ReuseThread'
$runspace.Open()
$prepare = {
    [cultureinfo]::CurrentCulture = 'en-US'
    $PSStyle.OutputRendering = 'PlainText'
    Set-StrictMode -Off
    $Error.Clear()
    Get-ChildItem function: | Remove-Item
    # Only Windows has these aliases.
    Set-Alias sort Sort-Object -Force -Option AllScope -ErrorAction Ignore
    Set-Alias compare Compare-Object -Force -Option AllScope -ErrorAction Ignore
}
$label = {
    if ($_ -is [System.Management.Automation.ErrorRecord]) { 'ERROR' }
    elseif ($_ -is [System.Management.Automation.WarningRecord]) { "WARNING: $_" }
    elseif ($_ -is [System.Management.Automation.VerboseRecord]) { "VERBOSE: $_" }
    elseif ($_ -is [System.Management.Automation.InformationRecord]) { "$_" }
    else { , $_ }
}
$lines = foreach ($snippet in [System.IO.File]::ReadAllLines($Snippets)) {
    ">>> $snippet"
    $runspace.ResetRunspaceState()
    $shell = [powershell]::Create($runspace)
    $null = $shell.AddScript($prepare).Invoke()
    $shell.Commands.Clear()
    $null = $shell.AddScript($snippet)
    $shell.Commands.Commands[0].MergeMyResults('All', 'Output')
    $null = $shell.AddCommand('ForEach-Object').AddArgument([scriptblock]::Create($label))
    $null = $shell.AddCommand('Out-String').AddParameter('Stream').AddParameter('Width', 4096)
    $output = [System.Collections.Generic.List[string]]::new()
    try { $shell.Invoke($null, $output) } catch { $output.Add('ERROR') }
    $output | ForEach-Object TrimEnd
    $shell.Dispose()
}
[System.IO.File]::WriteAllText($Recording, ($lines -join "`n") + "`n")
