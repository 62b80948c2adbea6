# shellcheck shell=bash
# Runs the programs in the folder spark, for benchmarks/mapreduce and benchmarks/s3a.

# Sets JDK, unless --jdk has done so.
find_jdk17() {
  if [ -n "$JDK" ]; then
    [ -x "$JDK/bin/javac" ] || refuse "--jdk = $JDK: must be the folder of a JDK"
    return
  fi
  JDK=$(usual_jdk17) || refuse "found no JDK 17 for Spark; name one with --jdk"
}

compile() { "$JDK/bin/javac" -proc:none -d "$WORK/classes" -cp "$(cat "$WORK/classpath")" "$@"; } # sources

generate() { "$JDK/bin/java" "$ROOT/benchmarks/lib/spark/Generate.java" "$@"; } # text or records, bytes, file

# Spark uses internal packages of the JDK. Its own launcher opens the same ones.
spark_java() { # arguments of java
  SPARK_LOCAL_IP=127.0.0.1 "$JDK/bin/java" \
    --add-opens=java.base/java.{lang,lang.invoke,lang.reflect,io,net,nio,util,util.concurrent,util.concurrent.atomic}=ALL-UNNAMED \
    --add-opens=java.base/sun.{nio.ch,nio.cs,security.action,util.calendar}=ALL-UNNAMED "$@"
}

# Shows a command's standard error only if it fails.
logged() { "$@" 2> "$WORK/log" || { tail -n 30 "$WORK/log" >&2; return 1; }; }
