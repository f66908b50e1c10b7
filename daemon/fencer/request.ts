import type { FencerRequest } from '../../lib/clients/fencer/live.js';
import { HIGHEST_LEVEL } from '../../lib/fencing/topology.js';
import {
  type Check,
  isFlag,
  isName,
  isPeriod,
  isText,
  listOf,
  mapOf,
  oneOf,
  optional,
  record,
} from '../../lib/ipc/shape.js';

const isDelay: Check = (value) => value === -1 || isPeriod(value);
const within =
  (low: number, high: number): Check =>
  (value) =>
    Number.isInteger(value) && (value as number) >= low && (value as number) <= high;

const TARGETS: Readonly<Record<string, Check>> = {
  name: record({ name: isName }),
  pattern: record({ pattern: isName }),
  attribute: record({ name: isName, value: isText }),
};
const isTarget: Check = (value) =>
  record({ kind: oneOf(...Object.keys(TARGETS)) })(value) &&
  TARGETS[(value as { kind: string }).kind]?.(value) === true;

export const FENCER_REQUESTS: Readonly<Record<FencerRequest['kind'], Check>> = {
  fence: record({
    request: record({
      target: isName,
      action: oneOf('reboot', 'off', 'on'),
      timeout: isPeriod,
      tolerance: optional(isPeriod),
      delay: optional(isDelay),
      boot: optional(isName),
      hadQuorum: optional(isFlag),
    }),
  }),
  confirm: record({ target: isName }),
  listen: record({}),
  pending: record({}),
  history: record({ target: optional(isName) }),
  'forget-history': record({ target: optional(isName) }),
  devices: record({ target: optional(isName) }),
  register: record({ device: record({ id: isName, agent: isName, parameters: mapOf(isText) }) }),
  deregister: record({ device: isName }),
  'register-level': record({
    level: record({ target: isTarget, index: within(1, HIGHEST_LEVEL), devices: listOf(isName) }),
  }),
  'deregister-level': record({ target: isTarget, index: within(0, HIGHEST_LEVEL) }),
  run: record({ device: isName, action: isName, timeout: isPeriod, target: optional(isName) }),
};
