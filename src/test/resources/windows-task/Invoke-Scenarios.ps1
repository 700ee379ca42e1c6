# Runs faultline-task.ps1 with mocks of the Windows commands. Each scenario writes its calls to NAME.txt in $Folder.
param([string] $Script, [string] $Folder)
$ErrorActionPreference = 'Stop'
$root = (New-Item -ItemType Directory (Join-Path $Folder 'Faultline (lab) & co')).FullName
$copy = Join-Path $root 'faultline-task.ps1'
(Get-Content $Script) -notmatch '^#Requires -RunAs' | Set-Content $copy
Set-Content (Join-Path $root 'faultline.cmd'), (Join-Path $root 'my site.pfx') ''
$mock = @{ Task = $null; Rule = $false; Calls = @(); IcaclsCode = 0; Server = 'ready'; Runs = $null; Now = [datetime] '2027-01-09' }
$supervisor = Join-Path $root 'faultline-supervisor.ps1'
Copy-Item (Join-Path (Split-Path $Script) 'faultline-supervisor.ps1') $supervisor

foreach ($name in 'New-ScheduledTaskTrigger', 'New-ScheduledTaskPrincipal', 'New-ScheduledTaskSettingsSet') {
    Set-Item "function:$name" { "$args" }
}
foreach ($name in 'Stop-Process', 'Wait-Process') {
    Set-Item "function:$name" { $mock.Calls += "$($MyInvocation.InvocationName) $args" }
}
function Stop-ScheduledTask { $mock.Calls += 'Stop-ScheduledTask'; $mock.Task.State = 'Ready' }
function Start-ScheduledTask {
    $mock.Calls += 'Start-ScheduledTask'
    if ($mock.Server -ne 'blocked') { $mock.Task.State = 'Running' }
    $log = $mock.Task.Actions[0].Arguments -replace '.*-log-?file "([^"]+)".*', '$1'
    if ($mock.Server -in 'ready', 'rotating') { Add-Content $log 'Faultline is ready: http://localhost:8080' }
    if ($mock.Server -eq 'rotating') { Move-Item $log "$log.1"; Set-Content $log '' }
    if ($mock.Server -eq 'failing') {
        # Exit codes. The server that ends with 3 has run for an hour.
        $mock.Runs = [Collections.Queue]::new((2, 2, 2, 2, 2, 3, 2, 0))
        & $supervisor -LogFile $log
    }
}
function Start-Process($ArgumentList) {
    $code = $mock.Runs.Dequeue()
    if ($code -eq 3) { $mock.Now = $mock.Now.AddHours(1) }
    $mock.Calls += "Run $ArgumentList with $env:FAULTLINE_CACHE", "Options $env:FAULTLINE_OPTS"
    Set-Content (Join-Path $root 'task/start-errors.txt') 'Port 443 is in use.'
    [pscustomobject] @{ Handle = 1; ExitCode = $code } | Add-Member ScriptMethod WaitForExit {} -PassThru
}
function Get-Date { $mock.Now }
function Start-Sleep($Seconds) { if ($Seconds -gt 1) { $mock.Calls += "Sleep $Seconds" } }
function icacls.exe { $mock.Calls += "icacls $args"; $global:LASTEXITCODE = $mock.IcaclsCode }
function New-ScheduledTaskAction($Execute, $Argument, $WorkingDirectory) { @{ Arguments = $Argument; WorkingDirectory = $WorkingDirectory } }
function Register-ScheduledTask($Action, $Trigger, $Principal, $Settings) {
    $mock.Task = @{ Actions = @($Action); State = 'Ready' }
    $mock.Calls += "Register $($Action.Arguments)", $Trigger, $Principal, $Settings
}
function Get-ScheduledTask { $mock.Task }
function Unregister-ScheduledTask { $mock.Task = $null; $mock.Calls += 'Unregister' }
function Get-NetFirewallRule { $mock.Rule }
function New-NetFirewallRule($LocalPort) { $mock.Rule = $true; $mock.Calls += "Open port $LocalPort" }
function Remove-NetFirewallRule { $mock.Rule = $false; $mock.Calls += 'Close port' }
function Invoke-CimMethod($InputObject) { $InputObject }
function Get-CimInstance {
    @{ ProcessId = 'server'; Sid = 'S-1-5-19'; CommandLine = "java `"-Dfaultline.home=$root`" run" }
    @{ ProcessId = 'other-folder'; Sid = 'S-1-5-19'; CommandLine = "java `"-Dfaultline.home=${root}2`" run" }
    @{ ProcessId = 'other-user'; Sid = 'S-1-5-21-7'; CommandLine = "java `"-Dfaultline.home=$root`" advise" }
    @{ ProcessId = 'other-program'; Sid = 'S-1-5-19'; CommandLine = $null }
}

function Invoke-Scenario([string] $Name, [hashtable] $Parameters, [string[]] $Lines, $Encoding = 'utf8') {
    if ($Lines) { Set-Content (Join-Path $root 'faultline.conf') $Lines -Encoding $Encoding }
    $mock.Calls = @()
    & $copy @Parameters | Set-Content (Join-Path $Folder "$Name-output.txt")
    ($mock.Calls + "exit $LASTEXITCODE").Replace($root, 'ROOT').Replace('\', '/') | Set-Content (Join-Path $Folder "$Name.txt")
}

# Runs the supervisor with the arguments of the installed task.
function Invoke-Task([string] $Name, [string] $SystemOptions) {
    $env:FAULTLINE_OPTS = $SystemOptions
    $mock.Calls = @()
    $mock.Runs = [Collections.Queue]::new(@(0))
    Invoke-Expression ($mock.Task.Actions[0].Arguments -replace '^.*? -File ', '& ')
    $mock.Calls | Set-Content (Join-Path $Folder "$Name-run.txt")
}

function Add-File([string[]] $Paths) { $Paths | ForEach-Object { New-Item -Force (Join-Path $root $_) } | Out-Null }

function Add-Zip([string] $Path, [string] $Entry) {
    $zip = [IO.Compression.ZipFile]::Open((Join-Path $root $Path), 'Create')
    $null = $zip.CreateEntry($Entry)
    $zip.Dispose()
}

$install = @{ Action = 'Install' }
$data = "B$([char]0xFC)ro"
Invoke-Scenario 'not-installed' @{ Action = 'Restart' }
Set-Content (Join-Path $root 'faultline.conf.txt') 'port = 443'
Invoke-Scenario 'text-file' $install
Remove-Item (Join-Path $root 'faultline.conf.txt')
Invoke-Scenario 'default' $install
Invoke-Scenario 'configured' @{ Action = 'Install'; OpenFirewall = $true } -Encoding unicode -Lines (
    'Port = 443  # HTTPS', "data = $data", '# backups = unused', 'log-file = logs/server.log', 'https-certificate = "my site.pfx"')
Invoke-Scenario 'ansi' $install "data = $data" ([Text.Encoding]::GetEncoding(1252))
Add-File 'db/faultline.mv.db', 'db/upkeep/socket', 'db/server.log', 'db/server.log.1', 'saved/faultline-2027-01-08.zip'
Add-Zip 'saved/before upgrade.zip' 'faultline.mv.db'
Invoke-Scenario 'own-folders' $install 'data = db/', 'backups = saved', 'log-file = db/server.log'
Add-File 'db/other.txt', 'saved/backups/other.bak'
Add-Zip 'saved/other.zip' 'other.txt'
$linkType = if ($IsWindows) { 'Junction' } else { 'SymbolicLink' }
New-Item -ItemType $linkType (Join-Path $root 'db/replaced') -Target (Join-Path $root 'logs') | Out-Null
Invoke-Scenario 'shared-folders' $install
Invoke-Task 'heap-unset'
Invoke-Task 'heap-system' '-Xmx3g'
foreach ($size in '256m', '4GB', '255MB', '4096') {
    Invoke-Scenario "heap-$size" @{ Action = 'Install'; MaxHeap = $size } 'port = 443'
    Invoke-Task "heap-$size"
}
Invoke-Scenario 'heap-kept' $install
Invoke-Task 'heap-kept' '-Xmx3g'
Invoke-Scenario 'heap-restart' @{ Action = 'Restart'; MaxHeap = '2GB' }
Invoke-Scenario 'heap-reset' @{ Action = 'Install'; MaxHeap = 'Default' }
Invoke-Task 'heap-reset'
Invoke-Scenario 'writable-program' $install 'log-file = server.log'
Invoke-Scenario 'missing-file' $install 'https-key = missing.pem'
$mock.IcaclsCode = 5
Invoke-Scenario 'denied' $install 'port = 443'
foreach ($behavior in 'failing', 'silent', 'blocked', 'rotating') {
    $mock.Server = $behavior
    Invoke-Scenario $behavior @{ Action = 'Restart'; TimeoutSeconds = 20 }
}
$mock.Server = 'ready'
Invoke-Scenario 'restart' @{ Action = 'Restart' }
Invoke-Scenario 'stop' @{ Action = 'Stop' }
$mock.Task.Actions[0].Arguments = "set FAULTLINE_CACHE=cache && faultline.cmd run --log-file `"$root/task/faultline.log`""
Invoke-Scenario 'earlier-task' @{ Action = 'Restart' }
Set-Content (Join-Path $root '.data/faultline.mv.db') 'grades'
Invoke-Scenario 'remove' @{ Action = 'Remove' }
Invoke-Scenario 'remove-again' @{ Action = 'Remove' }
$mock.Task = @{ Actions = @(@{ Arguments = 'run --data D:\FaultlineData' }) }
Invoke-Scenario 'foreign-task' $install
exit 0
