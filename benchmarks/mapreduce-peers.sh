# shellcheck shell=bash
# Runs the programs in mapreduce-peers, for benchmarks/mapreduce and benchmarks/s3a.

find_java17() {
  local home
  for home in "${JAVA_17_HOME:-}" /usr/lib/jvm/*17* "$HOME"/.sdkman/candidates/java/17* /Library/Java/JavaVirtualMachines/*17*/Contents/Home; do
    [ -n "$home" ] && [ -x "$home/bin/javac" ] && echo "$home" && return
  done
  say "found no JDK 17 for Hadoop and Spark; set JAVA_17_HOME"
  return 1
}

# Spark uses internal packages of the JDK. Its own launcher opens the same ones.
peer_java() { # arguments of java
  SPARK_LOCAL_IP=127.0.0.1 "$JAVA17/bin/java" \
    --add-opens=java.base/java.{lang,lang.invoke,lang.reflect,io,net,nio,util,util.concurrent,util.concurrent.atomic}=ALL-UNNAMED \
    --add-opens=java.base/sun.{nio.ch,nio.cs,security.action,util.calendar}=ALL-UNNAMED "$@"
}

# Shows a command's standard error only if it fails.
logged() { "$@" 2> "$WORK/log" || { tail -n 30 "$WORK/log" >&2; return 1; }; }
