import { takesAdvice } from '../../document/advised-timeouts.js';
import { CibError } from '../../result/error.js';
import { agentOf } from '../../rules/agent.js';
import { secondsSinceYearOne } from '../../time/arithmetic.js';
import { parseInterval } from '../../time/interval.js';
import { parseDate } from '../../time/parse.js';
import type { Element } from '../../xml/element.js';
import { addPairs, pairsOf } from '../context.js';
import { toSeconds } from '../interval.js';
import { type ClusterLog, configError, note } from '../log.js';
import { parameters } from '../meta.js';
import { agentCapabilities } from '../model/agent.js';
import type { Node } from '../model/node.js';
import type { Resource } from '../model/resource.js';
import { configuredOperations, isRecurringMonitor, type OperationConfig } from './config.js';
import { onFailOf, validateOnFail } from './on-fail.js';

export const DEFAULT_TIMEOUT_MS = 20_000;
/** An internal meta-attribute: whether the timeout is a default, which the agent's advice raises (`timeout.ts`). */
export const TAKES_ADVICE = '#takes-advice';
const INT_MAX = 2_147_483_647;

/**
 * An operation's meta-attributes: its own, op_defaults, and values inherited from other operations. Interval, timeout
 * and start-delay are in milliseconds.
 */
export function operationMeta(
  resource: Resource,
  node: Node | undefined,
  name: string,
  interval: number,
  config: OperationConfig | undefined,
): Map<string, string> {
  const { cluster, xml } = resource;
  const criteria = { agent: agentOf(xml), operation: { name, intervalMs: interval } };
  const meta = pairsOf(cluster, config?.xml, 'meta_attributes', criteria);
  const own = config?.xml.flat ?? [];
  for (let i = 0; i < own.length; i += 2) meta.set(own[i] as string, own[i + 1] as string);
  const isProbe = name === 'monitor' && interval === 0;
  if (isProbe && !meta.has('timeout')) {
    const timeout = mostFrequentMonitor(resource)?.xml.get('timeout');
    if (timeout !== undefined) meta.set('timeout', timeout);
  }
  const hasOwnTimeout = meta.has('timeout');
  addPairs(meta, cluster, cluster.operationDefaults, 'meta_attributes', criteria);
  meta.delete('id');
  if (interval > 0) meta.set('interval', String(interval));
  else meta.delete('interval');
  const { fencing } = agentCapabilities(xml.get('class'));
  const origin = hasOwnTimeout ? 'own' : meta.has('timeout') ? 'op_defaults' : 'none';
  meta.set(TAKES_ADVICE, String(!fencing && takesAdvice(name, origin)));
  if (fencing && (name === 'start' || isProbe)) {
    const timeout = parameters(resource, node).get('pcmk_monitor_timeout');
    if (timeout !== undefined) meta.set('timeout', timeout);
  }
  meta.set('timeout', String(timeoutMs(cluster, meta.get('timeout'))));
  validateOnFail(resource, name, config, meta);
  setStartDelay(resource, config, interval, meta);
  return meta;
}

const defaultOnFail = (resource: Resource): string | undefined =>
  operationMeta(resource, undefined, 'start', 0, undefined).get('on-fail');

const REJECTABLE = ['on-fail', 'interval-origin'];

/** Resolves the settings of each enabled operation as its action would, which records those that the scheduler rejects. */
export function checkOperationSettings(resource: Resource): void {
  // Without fencing, this default suits no action.
  const ofStart = resource.cluster.options.fencingEnabled ? undefined : defaultOnFail(resource);
  if (ofStart?.toLowerCase() === 'fence') onFailOf(resource, 'start', 0, ofStart);
  for (const config of configuredOperations(resource)) {
    const { name, intervalMs, enabled, xml } = config;
    // A default cannot suit every action, so it is no mistake if one of them ignores it.
    const isStated = (part: Element): boolean => REJECTABLE.some((key) => part.has(key) || part.get('name') === key);
    if (name === undefined || !enabled || !xml.some(isStated)) continue;
    onFailOf(resource, name, intervalMs, operationMeta(resource, undefined, name, intervalMs, config).get('on-fail'));
  }
}

function mostFrequentMonitor(resource: Resource): OperationConfig | undefined {
  let found: OperationConfig | undefined;
  for (const config of configuredOperations(resource)) {
    if (isRecurringMonitor(config) && (!found || config.intervalMs < found.intervalMs)) found = config;
  }
  return found;
}

const PARSER = 'pcmk__parse_ms';

/** A timeout or delay is a number with a unit. Unlike an interval, it cannot be an ISO 8601 duration. */
function parseMilliseconds(logger: ClusterLog, text: string): number | undefined {
  const warn = (message: string): void => note(logger, 'warning', PARSER, message);
  if (text.startsWith('P')) {
    warn(`'${text}' is not a valid time duration: ${new CibError('bad_input').message}`);
    return undefined;
  }
  try {
    return parseInterval(text, ({ source, message }) => source === PARSER && warn(message));
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return undefined;
  }
}

function timeoutMs(logger: ClusterLog, text: string | undefined): number {
  const value = text === undefined ? undefined : parseMilliseconds(logger, text);
  return value === undefined || value <= 0 ? DEFAULT_TIMEOUT_MS : Math.min(value, INT_MAX);
}

function setStartDelay(
  resource: Resource,
  config: OperationConfig | undefined,
  interval: number,
  meta: Map<string, string>,
): void {
  const delay = meta.get('start-delay');
  if (delay !== undefined) {
    meta.set('start-delay', String(Math.min(parseMilliseconds(resource.cluster, delay) ?? 0, INT_MAX)));
    return;
  }
  const origin = meta.get('interval-origin');
  if (origin === undefined || interval === 0) return;
  const wait = delayUntilNextInterval(resource, config, interval, origin);
  if (wait !== undefined) meta.set('start-delay', String(wait));
}

/** Milliseconds until the next whole interval since an origin. */
function delayUntilNextInterval(
  { cluster }: Resource,
  config: OperationConfig | undefined,
  interval: number,
  origin: string,
): number | undefined {
  const id = config?.xml.id;
  let since: bigint;
  try {
    since = secondsSinceYearOne(cluster.now) - secondsSinceYearOne(parseDate(origin, cluster.clock));
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const text = `Ignoring 'interval-origin' for operation '${id ?? '(missing ID)'}' because '${origin}' is not valid`;
    configError(cluster, 'unpack_interval_origin', text, { code: 'setting-ignored', id, word: origin });
    return undefined;
  }
  const seconds = toSeconds(interval);
  const rest = Number(since % BigInt(seconds));
  const wait = (rest <= 0 ? 0 : seconds) - rest;
  const text = `Calculated a start delay of ${wait}s for operation '${id ?? '(unspecified)'}'`;
  note(cluster, 'info', 'unpack_interval_origin', text);
  return wait * 1000;
}
