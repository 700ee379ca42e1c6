@echo off
rem Starts Faultline from a checkout or an unpacked archive; "faultline help" lists the commands.
rem This script and ./faultline only find Java and start it. The rest is in the package io.faultline.launcher.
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
for %%V in ("Eclipse Adoptium" "Microsoft" "Java" "Zulu" "Amazon Corretto" "BellSoft") do call :search "%ProgramFiles%\%%~V"
call :search "%LOCALAPPDATA%\Programs\Eclipse Adoptium"
call :search "%USERPROFILE%\.jdks"
if not defined JDK goto noJava

set "OPTIONS=cli.options"
set "CACHE="
if "%~1"=="run" set "OPTIONS=server.options"
if "%~1"=="run" set "CACHE=run"
for %%C in (advise lint) do if "%~1"=="%%C" set "CACHE=advise"
for %%C in (simulate import backup restore password move-to-postgresql) do if "%~1"=="%%C" set "CACHE=simulate"
if "%TOOL%"=="javac" goto checkout
"%JDK%\bin\java.exe" "@%ROOT%\%OPTIONS%" "-Dfaultline.home=%ROOT%" %FAULTLINE_OPTS% -jar "%ROOT%\faultline.jar" %*
exit /b %ERRORLEVEL%

:checkout
set "APP=%ROOT%\target\app"
if not exist "%ROOT%\target\launcher\io\faultline\launcher\Launcher.class" call :compile
if not exist "%ROOT%\target\launcher\io\faultline\launcher\Launcher.class" exit /b 1
set LAUNCHER="%JDK%\bin\java.exe" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "%ROOT%\target\launcher" "-Dfaultline.home=%ROOT%" io.faultline.launcher.Launcher
if defined CACHE goto start
%LAUNCHER% %*
exit /b %ERRORLEVEL%

:start
%LAUNCHER% prepare %CACHE%
if not "%ERRORLEVEL%"=="0" exit /b %ERRORLEVEL%
"%JDK%\bin\java.exe" "@%ROOT%\src\dist\%OPTIONS%" "-XX:AOTCache=%APP%\%CACHE%.aot" -Xlog:aot=off -Xlog:cds=off "-Dfaultline.home=%ROOT%" %FAULTLINE_OPTS% -jar "%APP%\faultline.jar" %*
exit /b %ERRORLEVEL%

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
for /d %%D in (*) do call :try "%%~fD"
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
