/** Reads the state of resources, and waits until the cluster is idle or has reached a command's goal. */
export { activeNodes, isBlocked } from '../services/presence.js';
export * from './goals.js';
export * from './pending.js';
export * from './phase-timeout.js';
export * from './resource-lookup.js';
export * from './state.js';
export * from './wait-loop.js';
