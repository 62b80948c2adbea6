# shellcheck shell=bash
# Collects the figures of the rounds, and prints each comparison by the same rule.

# Without this, a failed check inside $(…) would not end the script.
shopt -s inherit_errexit

# Every second round has the reverse order, so that no system profits from its place.
in_turn() { printf '%s\n' "${@:2}" | if (($1 % 2)); then cat; else tac; fi; } # round, systems

record() { # figure, system, its value in this round
  [[ $3 =~ ^[0-9]+(\.[0-9]+)?$ ]] || fail "$1 of $2 = $3: must be a number"
  echo "$3" >> "$WORK/$1.$2.rounds"
}

exact_median() { # figure, system
  LC_ALL=C sort -n "$WORK/$1.$2.rounds" | LC_ALL=C awk '
    { values[NR] = $1 }
    END { printf "%.17g", (values[int((NR + 1) / 2)] + values[int(NR / 2) + 1]) / 2 }'
}

# Has at least three significant digits.
median() { exact_median "$@" | LC_ALL=C awk '{ printf($1 < 99.9 ? "%#.3g" : "%.0f", $1) }'; } # figure, system

# Prints four cells: both medians, their quotient, and the lowest and highest ratio of a round. Above 1, the first system is better.
# The quotient of rounded medians could lie outside that range.
comparison() { # "rate" if more is better or "cost" if less is, figure, system, other system
  printf '%s | %s | ' "$(median "$2" "$3")" "$(median "$2" "$4")"
  paste "$WORK/$2.$3.rounds" "$WORK/$2.$4.rounds" |
    LC_ALL=C awk -v kind="$1" -v ours="$(exact_median "$2" "$3")" -v theirs="$(exact_median "$2" "$4")" '
    function ratio(first, second) { return kind == "rate" ? first / second : second / first }
    NR == 1 || ratio($1, $2) < lowest { lowest = ratio($1, $2) }
    ratio($1, $2) > highest { highest = ratio($1, $2) }
    END { printf "%.2f | %.2f to %.2f", ratio(ours, theirs), lowest, highest }'
}

comparison_head() { table_head "$1, median of $ROUNDS" "$2" "$3" ratio range "${@:4}"; } # title, system, other system, additional columns
