"""Flags with which a short-lived JVM needs about half of the processor time."""

# Only the cheap compiler, and no second check of classes that javac has made.
QUICK = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData",
         "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote")
