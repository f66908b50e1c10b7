import type { GroupProtocol } from '../../../lib/clients/membership/messages.js';
import { CONTROLLER_MESSAGE, type ControllerMessage } from './messages.js';

export const CONTROLLER_PROTOCOL: GroupProtocol<ControllerMessage> = {
  group: 'metronome-controller',
  shape: CONTROLLER_MESSAGE,
};

const ASK_PREFIX = /^\{"kind":"ask","to":(\d+),/;

/** Whether an encoded message is an action for another node, as most messages are. */
export function isAskForOther(body: Buffer, node: number): boolean {
  const to = ASK_PREFIX.exec(body.toString('latin1', 0, 32))?.[1];
  return to !== undefined && Number(to) !== node;
}
