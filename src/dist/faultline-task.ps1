<#
.SYNOPSIS
Installs, restarts, stops or removes the scheduled task that starts Faultline with Windows.

.DESCRIPTION
The task runs as LOCAL SERVICE, with the settings in faultline.conf beside this script. No action deletes data.
This script has not run on Windows; see "Windows and macOS" in docs/platforms.md.

.PARAMETER Action
Install creates or replaces the task and starts it. Run it again after you change a path or upgrade Faultline.
Install and Restart wait until the server is ready. If it does not start, they print its errors and exit with 2.

.PARAMETER TimeoutSeconds
How long Install and Restart wait.

.PARAMETER OpenFirewall
With Install, allows inbound connections to the configured port on domain and private networks.

.PARAMETER MaxHeap
With Install, sets the server's heap limit, such as 4GB or 1500MB. A later Install keeps the value.
Default returns to half of the computer's memory.

.EXAMPLE
.\faultline-task.ps1 Install -OpenFirewall
#>
#Requires -Version 5.1
#Requires -RunAsAdministrator
[CmdletBinding()]
param(
    [Parameter(Mandatory = $true, Position = 0)]
    [ValidateSet('Install', 'Restart', 'Stop', 'Remove')]
    [string] $Action,

    [switch] $OpenFirewall,

    [ValidateRange(1, 86400)]
    [int] $TimeoutSeconds = 180,

    [string] $MaxHeap
)

Set-StrictMode -Version 2
$ErrorActionPreference = 'Stop'

$taskName = 'Faultline'
$firewallRule = 'Faultline-Task'
$settingsFile = Join-Path $PSScriptRoot 'faultline.conf'
$taskFolder = Join-Path $PSScriptRoot 'task'
# Security identifiers, because Windows translates the names.
$localService = 'S-1-5-19'
$administrators = 'S-1-5-32-544'
$system = 'S-1-5-18'

# The server validates the file. This reads only enough to find the paths and the port.
function Read-Settings {
    $settings = @{}
    if (-not (Test-Path -LiteralPath $settingsFile)) {
        if (Test-Path -LiteralPath "$settingsFile.txt") { throw "'$settingsFile.txt' has the extension .txt. Rename it to faultline.conf." }
        return $settings
    }
    try {
        $lines = [IO.File]::ReadAllLines($settingsFile, [Text.UTF8Encoding]::new($false, $true))
    } catch [Text.DecoderFallbackException] {
        $lines = [IO.File]::ReadAllLines($settingsFile, [Text.Encoding]::GetEncoding((Get-Culture).TextInfo.ANSICodePage))
    }
    foreach ($line in $lines) {
        if ($line.Trim() -notmatch '^(?:--)?([a-z-]+)\s*[=:]\s*(.+)$') { continue }
        $key, $value = $Matches[1], $Matches[2]
        if ($value -match '^["''\u2018-\u201E](.*?)["''\u2018-\u201E](\s+#.*)?$') {
            $settings[$key] = $Matches[1]
        } else {
            $settings[$key] = $value -replace '(^|\s+)#(\s.*)?$'
        }
    }
    $settings
}

function Resolve-Setting([string] $Path) {
    if ($Path -match '^(\\\\|%|\$|~)') {
        throw "The task cannot use '$Path'. Write the full path on a local disk, without variables."
    }
    [IO.Path]::GetFullPath([IO.Path]::Combine($PSScriptRoot, $Path))
}

# With -Private, the path no longer inherits the access of other users.
function Grant-Access([string] $Path, [string] $Rights, [switch] $Private) {
    $inherit = if (Test-Path -LiteralPath $Path -PathType Container) { '(OI)(CI)' } else { '' }
    $arguments = @($Path.TrimEnd('\'), '/grant', "*${localService}:$inherit$Rights")
    if ($Private) { $arguments += "*${administrators}:${inherit}F", "*${system}:${inherit}F", '/inheritance:r' }
    icacls.exe @arguments | Out-Null
    if ($LASTEXITCODE -ne 0) { throw "Cannot set the permissions of '$Path'. Use a local NTFS or ReFS volume." }
}

# A manual backup can have any name, so it is recognized by its content.
function Test-Backup([string] $Path) {
    Add-Type -AssemblyName System.IO.Compression.FileSystem
    try {
        $zip = [IO.Compression.ZipFile]::OpenRead($Path)
        try { $null -ne $zip.GetEntry('faultline.mv.db') } finally { $zip.Dispose() }
    } catch {
        $false
    }
}

# The names are those of DataFolder.java. A link does not count, because icacls would change its target.
function Test-OwnItem($Item, [string] $DataFolder, [string] $Log) {
    if ($Item.LinkType -in 'SymbolicLink', 'Junction') { return $false }
    if ($Item.PSIsContainer) {
        $isInDataFolder = $Item.FullName -eq [IO.Path]::Combine($DataFolder, $Item.Name)
        return $Item.Name -match '^making-\d+$' -or ($isInDataFolder -and $Item.Name -in 'backups', 'replaced', 'upkeep')
    }
    $Item.Name -match '^faultline(\.(mv|trace)\.db(\.\w+)*|(-[\d-]+)?\.zip)$' -or
        $Item.FullName -match "^$([regex]::Escape($Log))(\.\d+)?$" -or (Test-Backup $Item.FullName)
}

# Java cannot turn off inheritance, so any grant passes the parent's entries, such as read access for Users, down to
# files that the server had restricted. In a folder that has other content too, only Faultline's items stop inheriting.
function Grant-WritableFolder([string] $Folder, [string] $DataFolder, [string] $Log) {
    [IO.Directory]::CreateDirectory($Folder) | Out-Null
    $items = @(Get-ChildItem -LiteralPath $Folder -Force)
    $own = @($items | Where-Object { $Folder -eq $taskFolder -or (Test-OwnItem $_ $DataFolder $Log) })
    $isShared = $own.Count -lt $items.Count
    if ($isShared) {
        foreach ($item in $own) { Grant-Access $item.FullName 'F' -Private }
        "'$Folder' also has other files, so it keeps its inherited permissions. Only Faultline's files are restricted."
    }
    # Full control, because the server sets the permissions of its files.
    Grant-Access $Folder 'F' -Private:(-not $isShared)
}

# Returns the heap limit in MB, or 0 for the default.
function Resolve-MaxHeap($Existing) {
    if (-not $MaxHeap -and $Existing -and $Existing.Actions[0].Arguments -match ' -MaxHeapMB (\d+)$') { return [int] $Matches[1] }
    if ($MaxHeap -in '', 'Default') { return 0 }
    if ($MaxHeap -match '^([0-9]{1,6})([MG])B?$') {
        $megabytes = if ($Matches[2] -eq 'G') { 1024 * $Matches[1] } else { [int] $Matches[1] }
        if ($megabytes -ge 256) { return $megabytes }
    }
    throw "'$MaxHeap' is not a valid heap limit. Use Default, or at least 256MB in whole MB or GB, such as -MaxHeap 4GB."
}

function Resolve-Log($Settings) {
    if ($Settings['log-file']) { Resolve-Setting $Settings['log-file'] } else { Resolve-Setting 'task/faultline.log' }
}

function Test-TaskRunning { (Get-ScheduledTask -TaskName $taskName -TaskPath '\').State -eq 'Running' }

# Returns the text after an offset, without keeping the server from writing or rotating the file.
function Read-Log([string] $Path, [long] $Offset) {
    try { $stream = [IO.File]::Open($Path, 'Open', 'Read', 'ReadWrite, Delete') } catch [IO.IOException] { return '' }
    try {
        $rotated = ''
        if ($stream.Length -lt $Offset) { $rotated = Read-Log "$Path.1" $Offset } else { $stream.Position = $Offset }
        $rotated + [IO.StreamReader]::new($stream).ReadToEnd()
    } finally {
        $stream.Dispose()
    }
}

# Waits for the server's own message, because another program could answer on its port.
function Start-Server {
    $task = Get-ScheduledTask -TaskName $taskName -TaskPath '\'
    $definition = $task.Actions[0]
    $log = if ($definition.Arguments -match '-log-?file "([^"]+)"') { $Matches[1] } else { Resolve-Log (Read-Settings) }
    $errors = [IO.Path]::Combine($definition.WorkingDirectory, 'task', 'start-errors.txt')
    $failure = [IO.Path]::Combine($definition.WorkingDirectory, 'task', 'last-failure.txt')
    $earlierFailure = [IO.File]::GetLastWriteTimeUtc($failure)
    $offset = if (Test-Path -LiteralPath $log) { [IO.FileInfo]::new($log).Length } else { 0 }
    Start-ScheduledTask -TaskName $taskName
    'Waiting for the server to start...'
    foreach ($second in 1..$TimeoutSeconds) {
        Start-Sleep -Seconds 1
        if ([IO.File]::GetLastWriteTimeUtc($failure) -ne $earlierFailure) {
            Stop-Server $task
            $reason = (Get-Content -LiteralPath $failure | Select-Object -Skip 1) -join "`n"
            throw "$reason`nThe task is stopped. Correct the problem, and run this script with Install."
        }
        $messages = Read-Log $log $offset
        if ($messages.Contains('Faultline is ready: ')) { return $messages.TrimEnd(), "The log is in $log." }
        if ($second -ge 15 -and -not (Test-TaskRunning)) {
            throw ("The task is not running. See its last run result in Task Scheduler, and $errors. " +
                'Check that no Group Policy blocks faultline-supervisor.ps1.')
        }
    }
    throw "The server is not ready after $TimeoutSeconds s. The task keeps running; see $log and $errors."
}

# Ends the supervisor first, so that it does not restart the server. That may leave the task's Java processes running.
function Stop-Server($Task) {
    Stop-ScheduledTask -TaskName $taskName
    for ($second = 0; (Test-TaskRunning); $second++) {
        if ($second -ge 30) { throw "The task $taskName does not stop. End it in Task Scheduler, and try again." }
        Start-Sleep -Seconds 1
    }
    $marker = '-Dfaultline.home=' + $Task.Actions[0].WorkingDirectory + '"'
    foreach ($process in @(Get-CimInstance -ClassName Win32_Process -Filter "Name = 'java.exe'")) {
        if ("$($process.CommandLine)".IndexOf($marker, [StringComparison]::OrdinalIgnoreCase) -lt 0) { continue }
        $owner = Invoke-CimMethod -InputObject $process -MethodName GetOwnerSid -ErrorAction SilentlyContinue
        if ($owner -and $owner.Sid -eq $localService) {
            Stop-Process -Id $process.ProcessId -Force -ErrorAction SilentlyContinue
            Wait-Process -Id $process.ProcessId -Timeout 30 -ErrorAction SilentlyContinue
        }
    }
}

function Remove-FirewallRule {
    if (Get-NetFirewallRule -Name $firewallRule -ErrorAction SilentlyContinue) { Remove-NetFirewallRule -Name $firewallRule }
}

function Install-Task($Existing) {
    $program = Join-Path $PSScriptRoot 'faultline.cmd'
    if (-not (Test-Path -LiteralPath $program)) { throw "'$program' does not exist. Run this script in an unpacked archive." }
    if ($PSScriptRoot.Contains('%')) { throw "A task cannot start in '$PSScriptRoot'. Use a folder without %." }
    $settings = Read-Settings
    $port = if ($settings['port']) { $settings['port'] } else { '8080' }
    if ($port -notmatch '^\d{1,5}$') { throw "${settingsFile}: '$port' is not a valid port number. Use a port such as 443." }
    if (-not $settings['data']) { $settings['data'] = '.data' }
    $heapMB = Resolve-MaxHeap $Existing
    $log = Resolve-Log $settings

    $writable = @($taskFolder, $settings['data'], $settings['backups'], [IO.Path]::GetDirectoryName($log)) |
        Where-Object { $_ } | ForEach-Object { Resolve-Setting $_ } | Select-Object -Unique
    $separator = [IO.Path]::DirectorySeparatorChar
    foreach ($folder in $writable) {
        $prefix = $folder.TrimEnd($separator) + $separator
        if ($prefix -eq [IO.Path]::GetPathRoot($folder) -or $program.StartsWith($prefix, [StringComparison]::OrdinalIgnoreCase)) {
            throw "The task must not control all of '$folder'. Give the data, the backups and the log their own folders."
        }
    }
    $readable = @(foreach ($key in 'https-certificate', 'https-key', 'https-password-file', 'ca-file',
        'database-password-file', 'oidc-secret-file', 'labs', 'rules', 'policy') {
        if (-not $settings[$key]) { continue }
        $path = Resolve-Setting $settings[$key]
        if (-not (Test-Path -LiteralPath $path)) { throw "${settingsFile}: The path of $key does not exist. Correct it." }
        $path
    })

    Grant-Access $PSScriptRoot 'RX'
    if (Test-Path -LiteralPath $settingsFile) { Grant-Access $settingsFile 'R' -Private }
    foreach ($path in $readable) { Grant-Access $path 'RX' }
    foreach ($folder in $writable) { Grant-WritableFolder $folder (Resolve-Setting $settings['data']) $log }

    $supervisor = Join-Path $PSScriptRoot 'faultline-supervisor.ps1'
    $command = "-NoProfile -NonInteractive -ExecutionPolicy Bypass -File `"$supervisor`" -LogFile `"$log`""
    if ($heapMB) { $command += " -MaxHeapMB $heapMB" }
    $definition = @{
        TaskName = $taskName
        Description = 'Faultline Hyper-V high availability lab'
        Action = New-ScheduledTaskAction -Execute '%SystemRoot%\System32\WindowsPowerShell\v1.0\powershell.exe' `
            -Argument $command -WorkingDirectory $PSScriptRoot
        Trigger = New-ScheduledTaskTrigger -AtStartup
        Principal = New-ScheduledTaskPrincipal -UserId $localService -LogonType ServiceAccount -RunLevel Limited
        # By default, a task ends after three days and runs below normal priority.
        Settings = New-ScheduledTaskSettingsSet -ExecutionTimeLimit ([TimeSpan]::Zero) -Priority 4 -MultipleInstances IgnoreNew `
            -AllowStartIfOnBatteries -DontStopIfGoingOnBatteries
    }
    if ($Existing) { Stop-Server $Existing }
    Register-ScheduledTask @definition -Force | Out-Null
    if ($OpenFirewall) {
        Remove-FirewallRule
        New-NetFirewallRule -Name $firewallRule -DisplayName 'Faultline' -Direction Inbound -Action Allow `
            -Protocol TCP -LocalPort $port -Profile Domain, Private | Out-Null
    }
    "The task $taskName is installed."
    if ($heapMB) { "Its heap limit is $heapMB MB." }
    Start-Server
}

try {
    if ($MaxHeap -and $Action -ne 'Install') { throw "-MaxHeap cannot be used with $Action. Run this script with Install." }
    $task = Get-ScheduledTask -TaskName $taskName -TaskPath '\' -ErrorAction SilentlyContinue
    if ($task -and $task.Actions[0].Arguments -notmatch 'faultline-supervisor\.ps1|FAULTLINE_CACHE=') {
        throw "The task $taskName was not created by this script. Move its options to faultline.conf, then end and delete it."
    }
    if ($Action -eq 'Install') {
        Install-Task $task
    } elseif ($Action -eq 'Remove') {
        if ($task) {
            Stop-Server $task
            Unregister-ScheduledTask -TaskName $taskName -TaskPath '\' -Confirm:$false
        }
        Remove-FirewallRule
        "The task $taskName is removed. The data, backups, logs and settings remain."
    } elseif ($task) {
        Stop-Server $task
        if ($Action -eq 'Restart') { Start-Server }
    } else {
        throw "The task $taskName is not installed. Run this script with Install."
    }
} catch {
    $Host.UI.WriteErrorLine($_.Exception.Message)
    exit 2
}
exit 0
