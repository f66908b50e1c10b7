/** Levels that can be entered from more than one parent. */

import type { Sublevel } from '../level.js';

export const CIB_LEVEL: Sublevel = {
  name: 'cib',
  summary: 'Shadow copies and the history of the configuration',
  load: async () => (await import('./cib/cib.js')).CIB,
};

export const CIBSTATUS_LEVEL: Sublevel = {
  name: 'cibstatus',
  summary: 'Edit a copy of the status section and simulate the result',
  load: async () => (await import('./cibstatus/cibstatus.js')).CIBSTATUS,
};

export const HISTORY_LEVEL: Sublevel = {
  name: 'history',
  summary: 'Cluster history: logs, transitions and past configurations',
  load: async () => (await import('./history/history.js')).HISTORY,
};

export const RA_LEVEL: Sublevel = {
  name: 'ra',
  summary: 'Resource agents and their metadata',
  load: async () => (await import('./ra/ra.js')).RA,
};
