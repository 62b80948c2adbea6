#!/bin/bash
# Packs a base image from Debian's packages and this JDK, in place of the one that the Dockerfile would pull.
# usage: base-image.sh JAVA_HOME TAR_FILE
set -euo pipefail

work="$(mktemp -d "$2.XXXXXX")"
trap 'rm -rf --one-file-system "$work"' EXIT
# shellcheck disable=SC2016
mirror="$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)"
unshare --mount mmdebstrap --quiet --variant=essential --include=libstdc++6 stable "$work/root" "$mirror"
mkdir -p "$work/root/opt/java"
"$1/bin/jlink" --no-man-pages --output "$work/root/opt/java/openjdk" --add-modules \
  "$("$1/bin/java" --list-modules | sed 's/@.*//' | grep -vE '^jdk\.(compiler|incubator|j(avadoc|deps|link|package|shell))' | paste -sd,)"
tar cf "$work/base.tar" -C "$work/root" .
mv "$work/base.tar" "$2"
