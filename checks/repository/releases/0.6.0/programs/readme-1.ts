import { openCoordinator } from 'quorate/service';

// A directory joins the processes of one computer, and 'zk1:2181,zk2:2181' those of many.
const coordinator = await openCoordinator(process.env.QUORATE ?? 'file:./coordination');
coordinator.job('report', '0 3 * * *', () => console.log('one instance runs this, at 03:00'));
await coordinator.locks.request('customer/7', ({ name }) => console.log(name)); // → customer/7

const mails = await coordinator.queue('mails');
mails.work(async ({ data }) => `sent ${data}`);
await mails.add('to bob'); // on disk until a worker of any instance has run it
console.log(await mails.run('to ann')); // → sent to ann
await coordinator.close();

export {};
