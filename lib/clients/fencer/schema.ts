import { maybe, type Schema } from '../../ipc/schema.js';
import type { FencingAction } from './fencer.js';

/** The message schema of a fencing action, which both fencers and controllers send to their peers. */
export const FENCING_ACTION: Schema<FencingAction> = {
  id: 'string',
  target: 'string',
  action: 'string',
  boot: maybe('string'),
  state: 'string',
  origin: 'string',
  client: 'string',
  delegate: maybe('string'),
  device: maybe('string'),
  completedAt: maybe('number'),
  status: maybe('string'),
  reason: maybe('string'),
  merged: maybe('boolean'),
  assumed: maybe('boolean'),
};
