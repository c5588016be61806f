@echo off
rem Launches Starling on Windows, from the unpacked archive or from a built source tree.
rem STARLING_JAVA_OPTS is passed to Java unchanged (for example -Xmx4g). STARLING_CLASSPATH adds your own
rem models and algorithms to the class path. JAVA_HOME selects the Java runtime.
setlocal EnableExtensions DisableDelayedExpansion

set "_lib=%~dp0..\lib"
set "_jar=%_lib%\starling-ops.jar"
if exist "%_jar%" goto found
set "_lib=%~dp0..\target\lib"
set "_jar=%~dp0..\target\starling-ops.jar"
if exist "%_jar%" goto found
>&2 echo starling: found no starling-ops.jar: unpack the archive again, or build with mvn -DskipTests package
exit /b 4

:found
set "_java=java"
if defined JAVA_HOME set "_java=%JAVA_HOME:"=%"
if defined JAVA_HOME set "_java=%_java%\bin\java"
rem Java knows this option from version 25 on.
"%_java%" -XX:-UseCompactObjectHeaders -version >nul 2>nul
if "%errorlevel%"=="0" goto usable
>&2 echo starling: "%_java%" is missing, too old or does not start: install a Java runtime, 25 or later, or set JAVA_HOME
exit /b 4

:usable
set "_flags=--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"
set "_flags=%_flags% --add-opens=java.base/java.util.zip=ALL-UNNAMED"
set "_flags=%_flags% --add-opens=java.base/sun.nio.ch=ALL-UNNAMED"
set "_flags=%_flags% -Dorg.bytedeco.javacpp.maxphysicalbytes=0"
set "_flags=%_flags% -Djava.awt.headless=true -Dsun.font.layout.ffm=false"
set "_flags=%_flags% --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
rem With the default thresholds, the C2 compiler competes with the lanes, for code that hardly matters.
set "_flags=%_flags% -XX:Tier4InvocationThreshold=50000 -XX:Tier4CompileThreshold=150000"
rem Each pass over a table is another loop. It would be interpreted for 60,000 cells, and then be compiled by C2 twice.
set "_flags=%_flags% -XX:Tier4MinInvocationThreshold=20 -XX:Tier4BackEdgeThreshold=1500000 -XX:Tier3BackEdgeThreshold=8000"
rem C2 would inline a lane's whole duty cycle into one method, and compile all of it again whenever a new branch is taken.
set "_flags=%_flags% -XX:CompileCommand=quiet"
set "_flags=%_flags% -XX:CompileCommand=dontinline,dev.starling.cluster.lane.DutyCycle::*"
set "_flags=%_flags% -XX:CompileCommand=dontinline,dev.starling.cluster.frames.*::poll"
set "_flags=%_flags% -XX:CompileCommand=dontinline,dev.starling.learning.exchange.*::poll"
set "_flags=%_flags% -XX:CompileCommand=dontinline,dev.starling.data.table.block.ValueType::text"
set "_flags=%_flags% -XX:CompileCommand=dontinline,dev.starling.data.table.survey.ColumnSurvey::indexOf"
set "_flags=%_flags% -XX:CompileCommand=dontinline,dev.starling.data.table.survey.TimeColumnGuess::add"
set "_flags=%_flags% -XX:CompileCommand=dontinline,org.agrona.collections.Object2IntHashMap::rehash"
rem The loops over a model are vectorized only by C2. They work in short blocks, and would pass its thresholds late.
set "_flags=%_flags% -XX:CompileCommand=CompileThresholdScaling,dev.starling.params.AdamKernel::*,0.02"
set "_flags=%_flags% -XX:CompileCommand=CompileThresholdScaling,dev.starling.params.FloatWindow::*,0.02"
set "_flags=%_flags% -XX:CompileCommand=CompileThresholdScaling,dev.starling.model.Activation*::*,0.02"
set "_flags=%_flags% -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.CounterMode::*,0.005"
set "_flags=%_flags% -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.GHASH::*,0.005"
rem These libraries serve the start, the footers of Parquet and the plots, which are over before the code of C2 would pay off.
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,jdk.internal.classfile.*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,jdk.internal.loader.*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,java.util.jar.*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,java.util.zip.Zip*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,com.typesafe.config.*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,sun.java2d.*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,java.awt.*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,java.text.*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,org.apache.batik.*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,shaded.parquet.*::*,1"
set "_flags=%_flags% -XX:CompileCommand=MaxNodeLimit,org.apache.parquet.format.*::*,1"
rem A start compiles thousands of methods with C1. Inlining and profiling them takes longer than they run.
set "_flags=%_flags% -XX:C1MaxInlineSize=8 -XX:Tier0ProfilingStartPercentage=5000 -XX:TypeProfileLevel=0"
rem The lanes of train share the cores with C2. With less inlining, C2 does not compile the same code into many callers.
if "%~1"=="train" set "_flags=%_flags% -XX:InlineSmallCode=500 -XX:FreqInlineSize=80"
rem Otherwise the loading of classes causes full collections, which stop the lanes.
set "_flags=%_flags% -XX:MetaspaceSize=128m -XX:YoungGenerationSizeSupplement=0"
rem Java would generate classes for the reflective calls on options and messages, in the first seconds of a run.
set "_flags=%_flags% -Djdk.reflect.useNativeAccessorOnly=true"

rem Java fails to start if two garbage collectors are selected. Delayed expansion copes with quotes in the options,
rem but would remove exclamation marks from the arguments.
setlocal EnableDelayedExpansion
set "_options=x !STARLING_JAVA_OPTS! !JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS!"
set "_collector=-XX:+UseParallelGC"
for %%c in (Serial Parallel G1 Z Shenandoah Epsilon) do if not "!_options:+Use%%cGC=!"=="!_options!" set "_collector="
endlocal & set "_flags=%_flags% %_collector%"

rem One thread per BLAS call: the lanes (worker threads) provide the parallelism.
set OMP_NUM_THREADS=1
set OPENBLAS_NUM_THREADS=1

set "_classpath=%_jar%;%_lib%\*"
if defined STARLING_CLASSPATH set "_classpath=%_classpath%;%STARLING_CLASSPATH:"=%"

rem Starling prints UTF-8. Without the redirection, chcp would consume the standard input.
set "_page="
for /f "tokens=2 delims=:." %%p in ('chcp ^<nul') do set "_page=%%p"
if defined _page chcp 65001 <nul >nul
"%_java%" %_flags% %STARLING_JAVA_OPTS% -cp "%_classpath%" dev.starling.ops.Starling %*
set "_code=%errorlevel%"
if defined _page chcp %_page% <nul >nul
exit /b %_code%
