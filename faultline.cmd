@echo off
rem Starts Faultline from a checkout or an unpacked archive; "faultline help" lists the commands.
rem This script and ./faultline only find or download Java and start it. The rest is in the package io.faultline.launcher.
setlocal EnableExtensions DisableDelayedExpansion
set "ROOT=%~dp0"
set "ROOT=%ROOT:~0,-1%"
set "TOOL=java"
set "KIND=Java"
if exist "%ROOT%\pom.xml" set "TOOL=javac"
if exist "%ROOT%\pom.xml" set "KIND=JDK"

set "JDK="
call :try "%ROOT%\runtime"
if defined JAVA_HOME call :try "%JAVA_HOME:"=%"
for %%J in (java.exe) do if not "%%~$PATH:J"=="" call :try "%%~$PATH:J\..\.."
if defined FAULTLINE_JDK_SEARCH goto searchGiven
for %%V in ("Eclipse Adoptium" "Microsoft" "Java" "Zulu" "Amazon Corretto" "BellSoft") do call :search "%ProgramFiles%\%%~V"
call :search "%LOCALAPPDATA%\Programs\Eclipse Adoptium"
call :search "%USERPROFILE%\.jdks"
goto download

:searchGiven
call :try "%FAULTLINE_JDK_SEARCH:"=%"
call :search "%FAULTLINE_JDK_SEARCH:"=%"
call :search "%USERPROFILE%\.jdks" faultline-

:download
if defined JDK goto found
if not "%TOOL%"=="javac" goto noJava
powershell.exe -NoProfile -NonInteractive -ExecutionPolicy Bypass -File "%ROOT%\.mvn\jdk\install.ps1" <nul
call :search "%USERPROFILE%\.jdks" faultline-
if not defined JDK goto noJava

:found
set "OPTIONS=cli.options"
set "CACHE="
if "%~1"=="run" set "OPTIONS=server.options"
if "%~1"=="run" set "CACHE=run"
for %%C in (advise audit what-if incident lint) do if "%~1"=="%%C" set "CACHE=advise"
for %%C in (simulate import backup restore new-database password move-to-postgresql) do if "%~1"=="%%C" set "CACHE=simulate"
rem APP is the folder of the extracted jar and its startup caches; CacheFolder describes it.
if "%TOOL%"=="javac" goto checkout
set "JAR=%ROOT%\faultline.jar"
set "OPTIONS=%ROOT%\%OPTIONS%"
set "APP="
rem Other accounts can often write to an installation folder on Windows, so the caches are always per user.
if defined LOCALAPPDATA set "APP=%LOCALAPPDATA%\Faultline\cache"
if defined FAULTLINE_CACHE set "APP=%FAULTLINE_CACHE:"=%"
if "%APP%"=="off" set "APP="
if not defined APP goto start
set "PLACE=%ROOT::=%"
set "PLACE=%PLACE:\=-%"
for %%F in ("%JAR%") do set "KEY=%%~zF-%%~tF"
for %%F in ("%JDK%\lib\modules") do set "KEY=%KEY%-%%~zF"
for %%F in ("%ROOT%\server.options") do set "KEY=%KEY%-%%~zF"
for %%F in ("%ROOT%\cli.options") do set "KEY=%KEY%-%%~zF"
set "KEY=%KEY::=%"
set "KEY=%KEY:/=%"
set "APP=%APP%\%PLACE%\build-%KEY: =%"
call :verify extracted
if defined INTACT set "JAR=%APP%\faultline.jar"
goto start

:checkout
set "APP=%ROOT%\target\app"
set "JAR=%APP%\faultline.jar"
set "OPTIONS=%ROOT%\src\dist\%OPTIONS%"
if not exist "%ROOT%\target\launcher\io\faultline\launcher\Launcher.class" call :compile
if not exist "%ROOT%\target\launcher\io\faultline\launcher\Launcher.class" exit /b 1
set LAUNCHER="%JDK%\bin\java.exe" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "%ROOT%\target\launcher" "-Dfaultline.home=%ROOT%" io.faultline.launcher.Launcher
if defined CACHE goto build
if "%~1"=="prepare" goto build
%LAUNCHER% %*
exit /b %ERRORLEVEL%

:build
if "%FAULTLINE_CACHE%"=="off" set "APP="
set "TRAIN="
if defined APP if not "%CACHE%"=="run" set "TRAIN=%CACHE%"
%LAUNCHER% build %TRAIN%
if not "%ERRORLEVEL%"=="0" exit /b %ERRORLEVEL%

:start
set "AOT="
set "INTACT="
if "%JAR%"=="%APP%\faultline.jar" call :verify %CACHE%.ready
if defined INTACT set AOT="-XX:AOTCache=%APP%\%CACHE%.aot" -Xlog:aot=off -Xlog:cds=off
"%JDK%\bin\java.exe" "@%OPTIONS%" %AOT% "-Dfaultline.home=%ROOT%" "-Dfaultline.cache=%APP%" %FAULTLINE_OPTS% -jar "%JAR%" %*
exit /b %ERRORLEVEL%

rem Sets INTACT if a marker exists, and each file that it lists has the listed size.
:verify
set "INTACT="
if not exist "%APP%\%1" exit /b 0
for %%F in ("%APP%\%1") do set "SIZE=%%~zF"
if not "%SIZE%"=="0" set "INTACT=1"
for /f "usebackq tokens=1,2" %%A in ("%APP%\%1") do call :compare %%A %%B
exit /b 0

:compare
for %%F in ("%APP%\%2") do set "SIZE=%%~zF"
if not "%SIZE%"=="%1" set "INTACT="
exit /b 0

:compile
pushd "%ROOT%\src\main\java\io\faultline\launcher"
set "SOURCES="
for %%F in (*.java) do if not "%%~nF"=="package-info" call :add %%~nxF
"%JDK%\bin\javac.exe" -encoding UTF-8 -d "%ROOT%\target\launcher" %SOURCES%
popd
exit /b 0

:add
set "SOURCES=%SOURCES% %1"
exit /b 0

:search
if not exist "%~1" exit /b 0
pushd "%~1"
for /d %%D in (%2*) do call :try "%%~fD"
popd
exit /b 0

:try
if defined JDK exit /b 0
if not exist "%~f1\bin\%TOOL%.exe" exit /b 0
if not exist "%~f1\release" exit /b 0
set "MAJOR=0"
for /f "usebackq tokens=1,2 delims==.+-" %%A in ("%~f1\release") do if "%%A"=="JAVA_VERSION" set MAJOR=%%B
set MAJOR=%MAJOR:"=%
if %MAJOR% GEQ 25 set "JDK=%~f1"
exit /b 0

:noJava
echo Faultline needs %KIND% 25 or newer. Install it from https://adoptium.net, or set JAVA_HOME to its folder. 1>&2
exit /b 1
