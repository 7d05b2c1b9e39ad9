packages:
  - packages/*
  - examples
  - bench
  - scripts
  - checks

# Only the install script of esbuild may run. It checks that its prebuilt binary came along.
allowBuilds:
  dtrace-provider: false
  esbuild: true
  koffi: false
  msgpackr-extract: false
  pnpm: false

# An installation from git installs the root's devDependencies, so those are only what building needs.
# The other tools are listed in scripts/package.json, and this makes them reachable from everywhere.
publicHoistPattern:
  - "@biomejs/biome"
  - "@peculiar/x509"
  - "@types/node-zookeeper-client"
  - "@vitest/coverage-v8"
  - eslint
  - knip
  - node-zookeeper-client
  - oxlint
  - oxlint-tsgolint
  - pnpm
  - reflect-metadata
  - tsx
  - typescript-eslint
  - typescript7
  - vitest
