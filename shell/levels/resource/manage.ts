import { choice, optional, sequence } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { succeeded } from '../../result.js';
import { resource } from '../arguments.js';
import { setMeta } from './meta.js';

export const MANAGE = command({
  name: 'manage',
  summary: 'Put a resource in managed mode',
  effect: 'edits',
  grammar: resource,
  run: async (id, session) => succeeded(await setMeta(session, [id], 'is-managed', 'true')),
});

export const UNMANAGE = command({
  name: 'unmanage',
  summary: 'Put a resource in unmanaged mode',
  help: 'The cluster neither starts nor stops an unmanaged resource, but still monitors it. `maintenance` also suspends monitoring.',
  effect: 'edits',
  grammar: resource,
  run: async (id, session) => succeeded(await setMeta(session, [id], 'is-managed', 'false')),
});

export const MAINTENANCE = command({
  name: 'maintenance',
  summary: 'Enable or disable maintenance mode for a resource',
  help: 'In maintenance mode, the cluster neither manages nor monitors the resource. The default is `on`.',
  examples: ['maintenance vip', 'maintenance vip off'],
  effect: 'edits',
  grammar: sequence({ id: resource, state: optional(choice('on', 'off', 'true', 'false')) }),
  run: async ({ id, state = 'on' }, session) =>
    succeeded(await setMeta(session, [id], 'maintenance', ['on', 'true'].includes(state) ? 'true' : 'false')),
});
