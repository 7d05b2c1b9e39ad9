packages:
  - packages/*
  - examples
  - bench
  - scripts
  - checks

# The only packages whose install scripts may run; each only checks that its prebuilt binary came along.
onlyBuiltDependencies:
  - esbuild
