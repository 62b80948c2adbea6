#!/bin/bash
# Writes an application's chart into the folder parent. Flotilla is its dependency, and is off by default.
set -euo pipefail

mkdir -p parent/charts
cp -r deploy/helm parent/charts/flotilla
echo 'flotilla: { enabled: false }' >parent/values.yaml
cat >parent/Chart.yaml <<END
apiVersion: v2
name: parent
version: 1.0.0
dependencies:
  - { name: flotilla, version: "*", condition: flotilla.enabled }
END
