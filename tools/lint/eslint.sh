#!/usr/bin/env bash
# Runs ESLint on the web page. It first installs the versions of package-lock.json, unless they are already installed.
set -euo pipefail
cd "$(dirname "$0")"

die() {
  echo "eslint: $*" >&2
  exit 2
}

minimum=$(sed -n 's/.*"node": ">=\([0-9]*\)".*/\1/p' package.json)
command -v node >/dev/null || die "linting the web page needs Node.js $minimum or newer, but there is no node in PATH"
version=$(node --version)
major=${version%%.*}
((${major#v} >= minimum)) || die "linting the web page needs Node.js $minimum or newer, but $(command -v node) is $version"

if ! cat package.json package-lock.json | cmp --silent - node_modules/.installed; then
  command -v npm >/dev/null || die "installing ESLint needs npm, but there is no npm in PATH"
  npm ci --include=dev --ignore-scripts --no-audit --no-fund >&2
  cat package.json package-lock.json >node_modules/.installed
fi
cd ../..
exec tools/lint/node_modules/.bin/eslint --config tools/lint/eslint.config.js --max-warnings 0 apps/web
