// The examples need free ports too, and must not import from the checks.
export { freePorts } from '../../examples/src/processes/free-ports.ts';
