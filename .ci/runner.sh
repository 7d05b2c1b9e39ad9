# shellcheck shell=bash
# The words in which .ci/run describes its stages. A failure stops nothing: all are named at the end.

form=short

size() { if [[ $form == short ]]; then echo "$1"; else echo "$2"; fi; }
short() { if [[ $form == short ]]; then "$@"; fi; }
full() { if [[ $form == full ]]; then "$@"; fi; }
check() { step npm run check "$1" -- "${@:2}"; }

# Runs a command. Its output appears in one piece at its end, because other lanes print too.
step() {
  local output verdict=passed TIMEFORMAT='%0R s (processor: %0U s, and %0S s in the kernel)'
  output=$(mktemp "$work/output.XXXXXX")
  echo "... $* > $output"
  { time "$@" </dev/null >"$output" 2>&1; } 2>"$output.time" || verdict=FAILED
  printf '\n=== %s\n%s\n--- %s in %s: %s\n' "$*" "$(<"$output")" "$verdict" "$(<"$output.time")" "$*"
  awk -v step="$*" '{ printf "%6d s  %s\n", $4 + $7, step }' "$output.time" >>"$work/times"
  if [[ $verdict == FAILED ]]; then
    stage_verdict=FAILED
    printf '\nFAILED: %s\n%s\n' "$*" "$(tail -n 40 "$output")" >>"$work/failures"
  fi
}

stages() {
  local stage stage_verdict from
  for stage; do
    stage_verdict=passed from=$SECONDS
    "stage_$stage"
    printf '%-10s %s %6d s\n' "$stage" "$stage_verdict" $((SECONDS - from)) >>"$work/stages"
  done
}

# Runs a command in the background, in a process group that `clean_up` can stop.
lane() {
  set -m
  "$@" &
  set +m
}

# The process groups of the lanes that run at the lowest priority.
idle_lanes=()

# Starts a lane that only uses the time which the others leave.
idle_lane() {
  lane when_idle "$@"
  idle_lanes+=("$!")
}

when_idle() {
  renice -n 19 -p "$BASHPID" >/dev/null
  "$@"
}

# Waits until only idle lanes are left.
await_others() {
  local group
  for group in $(jobs -p); do
    if [[ " ${idle_lanes[*]} " != *" $group "* ]]; then wait "$group" || true; fi
  done
}

# Waits for all lanes. On a busy computer the idle ones would starve, so they get the usual priority
# once they are alone. Only root may do that.
await_all() {
  await_others
  renice -n "$(nice)" -g "${idle_lanes[@]}" >/dev/null 2>&1 || true
  wait
}

# Packs the package, unless this run has done so. Checks take it from QUORATE_TARBALL.
tarball() {
  if [[ ! -e $QUORATE_TARBALL ]]; then step npm run tarball -- "$QUORATE_TARBALL"; fi
}

# A container without privileges cannot make namespaces.
with_namespaces() {
  if unshare --net --mount --pid --fork --mount-proc true; then
    "$@"
  else
    echo "left out, because this system makes no namespaces: $*" >>"$work/stages"
  fi
}

# Runs a command with the jars of ZOOKEEPER_3_9_CLASSPATH, or else with those from conda-forge.
with_apache_3_9() {
  if [[ -n ${ZOOKEEPER_3_9_CLASSPATH:-} ]]; then
    ZOOKEEPER_CLASSPATH=$ZOOKEEPER_3_9_CLASSPATH "$@"
  elif command -v micromamba >/dev/null; then
    step bash .ci/apache-3.9.sh "$work/apache-3.9"
    ZOOKEEPER_CLASSPATH="$work/apache-3.9/*" "$@"
  else
    echo "left out, because Apache 3.9 needs micromamba or ZOOKEEPER_3_9_CLASSPATH: $*" >>"$work/stages"
  fi
}

debian() {
  local packages
  read -ra packages <<<"$(sed 's/#.*//' .ci/debian-packages | xargs)"
  if dpkg -s "${packages[@]}" >/dev/null 2>&1; then return; fi
  step apt-get update -qq
  step env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${packages[@]}"
}

clean_up() {
  local group
  for group in $(jobs -p); do kill -- "-$group" 2>/dev/null || true; done
  rm -rf "$work"
}

# Fails unless each of the given stages has come to its end and passed.
report() {
  local stage
  for stage; do
    grep -q "^$stage " "$work/stages" || echo "The stage $stage has not ended." >>"$work/failures"
  done
  printf '\nProcessor time:\n'
  sort -rn "$work/times" | awk '{ print; sum += $1 } END { printf "%6d s  in all\n", sum }'
  printf '%s\n\n%s\nin all %17d s\n' "$(<"$work/failures")" "$(<"$work/stages")" "$SECONDS"
  [[ ! -s $work/failures ]]
}

main() {
  local word known chosen=()
  read -ra known <<<"$(compgen -A function stage_ | sed 's/^stage_//' | xargs)"
  for word; do
    if [[ $word == --full ]]; then
      form=full
    elif declare -F "stage_$word" >/dev/null; then
      chosen+=("$word")
    else
      echo "There is no stage \"$word\". Give --full, or some of these: ${known[*]}" >&2
      exit 2
    fi
  done
  work=$(mktemp -d)
  trap clean_up EXIT
  touch "$work/stages" "$work/failures" "$work/times"
  export QUORATE_TARBALL=$work/quorate.tgz QUORATE_TURN=
  if [[ $form == short ]]; then
    QUORATE_TURN=$(git rev-parse HEAD)
    echo "QUORATE_TURN=$QUORATE_TURN chooses the earlier releases that take part."
  fi
  node scripts/install.mjs
  if ((${#chosen[@]} > 0)); then
    stages "${chosen[@]}"
    report "${chosen[@]}"
  else
    all_stages
    report "${known[@]}"
  fi
}
