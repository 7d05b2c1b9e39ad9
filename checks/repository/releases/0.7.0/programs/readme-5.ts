import { homedir } from 'node:os';
import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator(`file:${homedir()}/.shop`); // outside the folder that you deploy
coordinator.job('report', '0 3 * * *', () => console.log('one instance runs this'));
await coordinator.locks.request('customer/7', ({ name }) => console.log(name)); // → customer/7
await coordinator.close();

export {};
