/** The kinds of test files, for vitest.config.ts. A file is short unless it is listed otherwise. */

/** The short tests of `npm run test:quick`: all, but only the basics of four large packages. */
export const QUICK = [
  'packages/!(machine|node|service|testkit)/test/**/*.test.ts',
  'packages/machine/test/{replicas,replica/*}.test.ts',
  'packages/node/test/{open-ensemble,restart,start-server}.test.ts',
  'packages/service/test/{coordinator,job-intervals,tasks}.test.ts',
  'packages/testkit/test/{*-checker,simulated-run}.test.ts',
];

/** Tests of the repository's pages, tables and settings. `npm run lint` runs them. */
export const PROSE = [
  'checks/repository/{architecture,ci,completeness,cves,deprecations,links,lint,mutants,public-api,public-options,tables,wording}.test.ts',
  'packages/node/test/zoo-cfg-page.test.ts',
  'scripts/site/site.test.ts',
];

/** Tests that reload or mock a module, or measure the heap. Each file has its own process. */
export const ISOLATED = [
  'packages/ports/test/real-clock.test.ts',
  'packages/node/test/{blocking-flush,local-place,other-side,own-view,slow-addresses,start-memory,volume}.test.ts',
  'packages/service/test/places/development.test.ts',
  'packages/node/test/{disk-failures,host-hand-over,local-socket,take-over,windows-files}.test.ts',
  'packages/tree/test/memory.test.ts',
  'packages/{log,machine,node}/test/flushed-*.test.ts',
];

/** Tests that take seconds: they start programs, wait for real ensembles or simulate many runs. */
export const LONG = [
  'checks/**/*.test.ts',
  'packages/cli/test/{cli,heap-growth,lazy-loading,log-reader,stopping,slow-disks}.test.ts',
  'packages/dashboard/test/coordination.test.ts',
  'packages/log/test/{small-volume,snapshot-pace}.test.ts',
  'packages/node/test/join-sick-disk.test.ts',
  'packages/machine/test/{codec,copies,members,recovery,znodes}.test.ts',
  'packages/node/test/{admin,apache-files,backup,client-tls,connection-suite,early-peers,following-clients,join-ensemble,join-plans}.test.ts',
  'packages/node/test/{join-signals,link-memory,operators,peer-ensemble,peer-transport,raw-opcodes,reconfig,start-machine}.test.ts',
  'packages/node/test/{admin-access,file-disk,peer-sasl,stock-zoo-cfg,stream-link,tls-renewal,tls-trust,udp,websocket}.test.ts',
  'packages/node/test/{disk-threads,machine-backup,medium,replica-restarts,own-network}.test.ts',
  'packages/protocol/test/totality.test.ts',
  'packages/quorate/test/{busy-process,catch-up,leader-seeker,process-end,reconfiguration,subtree-cache}.test.ts',
  'packages/recipes/test/{herd,long-running,scenarios}.test.ts',
  'packages/server/test/{long-lists,sizes,random-faults}.test.ts',
  'packages/service/test/{dashboard,job-history,jobs,many-jobs,outages,stand-ins,telemetry}.test.ts',
  'packages/service/test/places/{dead-holders,exit,fencing,libraries,log-memory,permissions}.test.ts',
  'packages/service/test/queues/holds.test.ts',
  'packages/session/test/session-tracker.test.ts',
  'packages/testkit/test/{*-suite,*under-faults,check-medium,check-transport,model,silent-server,simulation,sim-byte-transport,uploads}.test.ts',
  'packages/tree/test/{page-snapshot,replay,shapes}.test.ts',
  'packages/zab/test/{crash-between-effects,sick-disks,wrong-arguments}.test.ts',
];
