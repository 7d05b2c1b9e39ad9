import { LogStorage } from '@quorate/log';
import { MemoryDisk, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';

const clock = new VirtualClock();
const disk = new MemoryDisk({ clock });
const storage = new LogStorage({ disk, clock, segmentBytes: 4096 });
storage.format({ ensembleId: 'example' }, () => {});
storage.recover(() => console.log('ready')); // → ready
clock.advance(1);

storage.append({ zxid: makeZxid(1, 1), payloads: [Uint8Array.of(1), Uint8Array.of(2)] }, () => console.log('safe')); // → safe
clock.advance(1);

// The power fails: what was not flushed is gone.
const rest = disk.afterPowerLoss(disk.unflushed().map(() => 0));
const next = new LogStorage({ disk: rest, clock, segmentBytes: 4096 });
next.recover((image) => console.log(image instanceof Error ? image : image.runs[0]?.payloads.length)); // → 2
clock.advance(1);

export {};
