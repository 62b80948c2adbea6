# shellcheck shell=bash
# The part "scale" of benchmarks/files.

NAMES_PER_FOLDER=100000
REST_SECONDS=30

# Adds folders until the bucket has this many objects. Snapshots multiply 1,000 objects, because a PUT for each would take hours.
# So each name is a row of its own, but their pieces are shared.
fill_names() { # a multiple of 100,000
  local i size
  if ! request n1 HEAD "$NAMES_PER_FOLDER/1/1/bench-000000000" -I -o /dev/null; then
    fill 100 1000 32
    request n1 PUT "1000/?snapshot=" -S -d '' -H "x-amz-copy-source: /$BUCKET" -o /dev/null
    for size in 1000 10000; do
      for i in {1..10}; do copy_folder "$size" "${size}0/$i"; done
    done
    FOLDERS=1
  fi
  while ((FOLDERS * NAMES_PER_FOLDER < $1)); do
    copy_folder "$NAMES_PER_FOLDER" "copy-$((FOLDERS++))"
    ((FOLDERS % 5)) || say "  $((FOLDERS * NAMES_PER_FOLDER)) objects"
  done
}

# Like an SDK, it repeats a call that gets 503. The token keeps a repetition from making a second snapshot.
copy_folder() { # source, target
  for _ in {1..5}; do
    request n1 PUT "$2/?snapshot=" --no-fail --max-time 600 -d '' -o "$WORK/response" \
      -H "x-amz-copy-source: /$BUCKET/$1/" -H "x-amz-client-token: $BUCKET/$2"
    if grep -q '<Objects>' "$WORK/response"; then return; fi
    say "  warning: $(sed -n 's/.*<Message>\(.*\)<.Message>.*/\1/p' "$WORK/response")"
  done
  fail "the snapshot $2 was refused five times"
}

of_each_node() { # file in /proc, program for awk
  local pid
  for pid in ${PIDS[Flotilla]//,/ }; do awk "$2" "/proc/$pid/$1"; done
}

# shellcheck disable=SC2016
resident_mib() { of_each_node status '/^VmRSS/ { printf "%.0f\n", $2 / 1024 }' | sort -n | tail -1; }

# shellcheck disable=SC2016
used_ticks() { of_each_node stat '{ sub(/.*\) /, ""); print $12 + $13 }' | awk '{ sum += $1 } END { print sum }'; }

# Prints the resident MiB, the seconds of a restart, and the milliseconds of processor time that a node uses in a second.
# The rest follows the restart, so that the JVMs are equally warm for both sizes.
measure_scale() {
  local memory pid began restart ticks
  memory=$(resident_mib)
  for pid in ${PIDS[Flotilla]//,/ }; do kill -9 "$pid"; done
  began=${EPOCHREALTIME/./}
  start_nodes
  request n2 GET "copy-$((FOLDERS - 1))/9/9/bench-000000999" -S --retry 100 --retry-delay 1 -o /dev/null
  restart=$(ratio $((${EPOCHREALTIME/./} - began)) 1000000)
  sleep "$REST_SECONDS"
  ticks=$(used_ticks)
  sleep "$REST_SECONDS"
  echo "$memory $restart $((($(used_ticks) - ticks) * 1000 / $(getconf CLK_TCK) / REST_SECONDS / 3))"
}

part_scale() {
  local all=$((SCALE_MILLIONS * 1000000)) few many i
  local titles=("MiB of resident memory" "seconds of a restart after kill -9 of all nodes" "ms of a node's processor time in a second at rest")
  fill_names $((all / 10))
  measure_scale > "$WORK/few"
  fill_names "$all"
  measure_scale > "$WORK/many"
  read -ra few < "$WORK/few"
  read -ra many < "$WORK/many"
  (($(files status --json | grep -o '"objects": *[0-9]*' | head -1 | tr -dc 0-9) >= all)) || fail "the store has fewer than $all objects"
  for i in 0 1 2; do
    row "${titles[i]}, $all objects ÷ a tenth" "**$(ratio "${many[i]}" "${few[i]}")** (${many[i]} ÷ ${few[i]})" "at most 1.5"
  done
}
