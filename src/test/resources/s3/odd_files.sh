#!/bin/bash
# Fills the folder "in" with files that have odd names, and one that needs three parts.
set -euo pipefail
mkdir -p 'in/a folder/deep'
for name in plain 'a b' 'a+b' 'a%20b' 'what?#' '<&>' 'ä🚢' "it's=~(1)" 'a folder/deep/x'; do
  echo "0123456789 $name" > "in/$name"
done
: > in/empty
head -c 11000000 /dev/urandom > in/large
