import { choice, optional, sequence } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { succeeded } from '../../result.js';
import { selection } from '../resource-selection.js';
import { setMeta } from './meta.js';
import { UNMANAGED_FIRST } from './relevant.js';

const STATES = ['on', 'off', 'true', 'false'];

export const MANAGE = command({
  name: 'manage',
  summary: 'Put resources in managed mode',
  help: 'Managing one member of an unmanaged group leaves the other members unmanaged.',
  effect: 'edits',
  grammar: selection({ expectation: UNMANAGED_FIRST }),
  run: async (words, session) => succeeded(await setMeta(session, words, 'is-managed', 'true')),
});

export const UNMANAGE = command({
  name: 'unmanage',
  summary: 'Put resources in unmanaged mode',
  help: 'The cluster neither starts nor stops an unmanaged resource, but still monitors it. `maintenance` also suspends monitoring.',
  effect: 'edits',
  grammar: selection(),
  run: async (words, session) => succeeded(await setMeta(session, words, 'is-managed', 'false')),
});

export const MAINTENANCE = command({
  name: 'maintenance',
  summary: 'Enable or disable maintenance mode for resources',
  help: 'In maintenance mode, the cluster neither manages nor monitors the resource. The default is `on`. After `off`, the cluster probes the resource on every node before it acts. Pacemaker does not, so there `refresh` it first if you have started, stopped or promoted it by hand. If a group is in maintenance mode, `off` for one member affects only that member.',
  examples: ['maintenance vip', 'maintenance vip off'],
  effect: 'edits',
  grammar: sequence({
    words: selection({ until: (text) => STATES.includes(text.toLowerCase()) }),
    state: optional(choice(...STATES)),
  }),
  run: async ({ words, state = 'on' }, session) =>
    succeeded(await setMeta(session, words, 'maintenance', ['on', 'true'].includes(state) ? 'true' : 'false')),
});
