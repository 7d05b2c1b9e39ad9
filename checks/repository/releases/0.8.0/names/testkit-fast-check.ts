export { checkMedium } from '@quorate/testkit/fast-check';
